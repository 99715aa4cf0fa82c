package dev.ordinal.client;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An amount for each of some named dimensions, such as {@code cpu=500 memory=1024}. All other
 * dimensions have 0. The units are yours. Immutable.
 *
 * <p>A name has 1 to 63 ASCII letters, digits or {@code ._/-}. A method throws {@link
 * IllegalArgumentException} for another name, a negative amount, or too many dimensions.
 */
public final class Amounts {
  /** The most dimensions that are not 0. */
  public static final int DIMENSIONS_MAX = 16;

  /** 0 in every dimension. */
  public static final Amounts NONE = new Amounts(new String[0], new long[0]);

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._/-]{1,63}");
  private static final Pattern TERM = Pattern.compile("([^=]+)=([0-9]+)");

  /** Ascending. */
  private final String[] names;

  /** By the index of the name. Some may be 0. */
  private final long[] amounts;

  private @Nullable String text;

  /** Takes the arrays over. */
  Amounts(String[] names, long[] amounts) {
    this.names = names;
    this.amounts = amounts;
  }

  /** One dimension. {@link #and} adds others. */
  public static Amounts of(String dimension, long amount) {
    return NONE.and(dimension, amount);
  }

  /** The amount of each dimension. */
  public static Amounts of(Map<String, Long> byDimension) {
    SortedMap<String, Long> sorted = new TreeMap<>(byDimension);
    sorted.forEach(Amounts::check);
    sorted.values().removeIf(amount -> amount == 0);
    if (sorted.size() > DIMENSIONS_MAX) {
      throw new IllegalArgumentException(
          "amounts have at most %d dimensions, these %d".formatted(DIMENSIONS_MAX, sorted.size()));
    }
    return new Amounts(
        sorted.keySet().toArray(new String[0]),
        sorted.values().stream().mapToLong(Long::longValue).toArray());
  }

  private static void check(String dimension, long amount) {
    if (!NAME.matcher(dimension).matches()) {
      throw new IllegalArgumentException(
          "a dimension has 1 to 63 ASCII letters, digits or ._/-, was '%s'".formatted(dimension));
    }
    if (amount < 0) {
      throw new IllegalArgumentException(
          "the amount of %s must not be negative, was %d".formatted(dimension, amount));
    }
  }

  /** Reads {@code NAME=NUMBER} for each dimension, with spaces or commas between them. */
  public static Amounts parse(String text) {
    Map<String, Long> all = new HashMap<>();
    for (String term : text.split("[\\s,]+", -1)) {
      Matcher parts = TERM.matcher(term);
      if (term.isEmpty()) {
        continue;
      }
      if (!parts.matches()) {
        throw new IllegalArgumentException(
            "an amount is NAME=NUMBER, such as cpu=500, was '%s'".formatted(term));
      }
      if (all.put(parts.group(1), number(parts.group(2))) != null) {
        throw new IllegalArgumentException("'%s' names %s twice".formatted(text, parts.group(1)));
      }
    }
    return of(all);
  }

  /** Reads the canonical text of a reply, which needs no check. */
  static Amounts ofStore(String text) {
    String[] names = text.isEmpty() ? NONE.names : text.split(" ", -1);
    long[] amounts = new long[names.length];
    for (int i = 0; i < names.length; i++) {
      int equals = names[i].indexOf('=');
      amounts[i] = Long.parseLong(names[i], equals + 1, names[i].length(), 10);
      names[i] = names[i].substring(0, equals);
    }
    return new Amounts(names, amounts);
  }

  private static long number(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("an amount must be below 2^63, was " + digits, e);
    }
  }

  /** These amounts, with {@code amount} in {@code dimension}. */
  public Amounts and(String dimension, long amount) {
    Map<String, Long> all = toMap();
    all.put(dimension, amount);
    return of(all);
  }

  /** The amount of {@code dimension}; 0 if it is not named. */
  public long get(String dimension) {
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(dimension)) {
        return amounts[i];
      }
    }
    return 0;
  }

  /** Whether no amount of {@code other} is larger. */
  public boolean covers(Amounts other) {
    for (int i = 0; i < other.names.length; i++) {
      if (get(other.names[i]) < other.amounts[i]) {
        return false;
      }
    }
    return true;
  }

  /** A copy of the amounts that are not 0. */
  public SortedMap<String, Long> toMap() {
    SortedMap<String, Long> all = new TreeMap<>();
    for (int i = 0; i < names.length; i++) {
      if (amounts[i] != 0) {
        all.put(names[i], amounts[i]);
      }
    }
    return all;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Amounts that && covers(that) && that.covers(this);
  }

  @Override
  public int hashCode() {
    return toMap().hashCode();
  }

  /** The form that {@link #parse} reads, ascending by name and without zeros. */
  @Override
  public String toString() {
    String known = text;
    if (known == null) {
      StringJoiner terms = new StringJoiner(" ");
      toMap().forEach((name, amount) -> terms.add(name + "=" + amount));
      known = terms.toString();
      text = known;
    }
    return known;
  }
}
