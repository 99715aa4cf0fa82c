package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * An amount for each of some named dimensions. All others have 0. The text is canonical: ascending
 * by name, and without zeros.
 */
public final class Amounts {
  public static final int DIMENSIONS_MAX = 16;
  public static final int NAME_BYTES_MAX = 63;

  private final byte[] text;

  private Amounts(byte[] text) {
    this.text = text;
  }

  /** Takes over the {@link #text} of amounts, without a check. */
  public static Amounts wrap(byte[] text) {
    return new Amounts(text);
  }

  /** See {@link #parse}. */
  public static Amounts of(String text) {
    return parse(text.getBytes(UTF_8));
  }

  /**
   * Takes over a text such as {@code memory=1024 cpu=500}.
   *
   * @throws IllegalArgumentException if it has another form, or exceeds a limit
   */
  public static Amounts parse(byte[] text) {
    Terms terms = new Terms(text);
    boolean isCanonical = true;
    int lastFrom = 0;
    int lastUntil = 0;
    for (int count = 1; terms.next(); count++) {
      terms.require(!terms.hasCapacity());
      if (count > DIMENSIONS_MAX) {
        throw new IllegalArgumentException(
            "amounts have at most "
                + DIMENSIONS_MAX
                + " dimensions; '"
                + terms.name()
                + "' is one more");
      }
      isCanonical &= !terms.beginsWithZero() && terms.compareName(text, lastFrom, lastUntil) > 0;
      lastFrom = terms.nameFrom();
      lastUntil = terms.nameUntil();
    }
    return isCanonical ? new Amounts(text) : canonical(byName(text));
  }

  static Amounts canonical(SortedMap<String, Long> byName) {
    StringJoiner text = new StringJoiner(" ");
    byName.forEach((name, amount) -> {
      if (amount != 0) {
        text.add(name + "=" + amount);
      }
    });
    return new Amounts(text.toString().getBytes(US_ASCII));
  }

  public SortedMap<String, Long> byName() {
    return byName(text);
  }

  private static SortedMap<String, Long> byName(byte[] text) {
    SortedMap<String, Long> all = new TreeMap<>();
    for (Terms terms = new Terms(text); terms.next(); ) {
      if (all.put(terms.name(), terms.amount()) != null) {
        throw new IllegalArgumentException("amounts name '" + terms.name() + "' twice");
      }
    }
    return all;
  }

  /** Whether no amount of {@code other} is larger. */
  public boolean covers(Amounts other) {
    Map<String, Long> own = byName();
    return other.byName().entrySet().stream()
        .allMatch(each -> own.getOrDefault(each.getKey(), 0L) >= each.getValue());
  }

  /** The bytes themselves, for encoders; the caller must not change them. */
  public byte[] text() {
    return text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Amounts amounts && Arrays.equals(text, amounts.text);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(text);
  }

  @Override
  public String toString() {
    return new String(text, US_ASCII);
  }
}
