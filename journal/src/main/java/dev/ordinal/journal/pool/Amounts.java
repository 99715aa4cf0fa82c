package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * An amount for each of some named dimensions. All others have 0. The text is canonical: ascending
 * by name, and without zeros, except in the capacity of an overcommitted pool. Immutable.
 *
 * <p>Each demand of a placement has such amounts, so the names stay in the text and never become
 * strings.
 */
public final class Amounts {
  public static final int DIMENSIONS_MAX = 64;
  public static final int NAME_BYTES_MAX = 63;

  /** Most amounts have no more dimensions, so their arrays need not grow. */
  private static final int USUAL_DIMENSIONS = 4;

  /** 0 in every dimension. */
  public static final Amounts NONE = of("");

  private final byte[] text;
  private final int dimensions;
  private final int writtenTerms;
  private final long[] amounts;

  /** For each dimension, where its name begins in the text, and then where its number begins. */
  private final int[] offsets;

  private Amounts(byte[] text, int dimensions, int writtenTerms, long[] amounts, int[] offsets) {
    this.text = text;
    this.dimensions = dimensions;
    this.writtenTerms = writtenTerms;
    this.amounts = amounts;
    this.offsets = offsets;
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
    return parse(text, false);
  }

  private static Amounts parse(byte[] text, boolean keepsText) {
    long[] amounts = new long[USUAL_DIMENSIONS];
    int[] offsets = new int[2 * USUAL_DIMENSIONS];
    boolean isCanonical = true;
    int count = 0;
    for (Terms terms = new Terms(text); terms.next(); count++) {
      terms.require(!terms.hasCapacity());
      if (count == DIMENSIONS_MAX) {
        throw new IllegalArgumentException(
            "amounts have at most %d dimensions; '%s' is one more"
                .formatted(DIMENSIONS_MAX, terms.name()));
      }
      if (count == amounts.length) {
        amounts = Arrays.copyOf(amounts, 2 * count);
        offsets = Arrays.copyOf(offsets, 2 * amounts.length);
      }
      isCanonical &= terms.isCanonical();
      amounts[count] = terms.amount();
      offsets[2 * count] = terms.nameAt();
      offsets[2 * count + 1] = terms.amountAt();
    }
    Amounts given = new Amounts(text, count, count, amounts, offsets);
    if (isCanonical || keepsText) {
      return given;
    }
    Amounts sorted = of(given.byName());
    return new Amounts(sorted.text, sorted.dimensions, count, sorted.amounts, sorted.offsets);
  }

  static Amounts of(SortedMap<String, Long> byName) {
    SortedMap<String, Long> positive = new TreeMap<>(byName);
    positive.values().removeIf(amount -> amount == 0);
    return withZeros(positive);
  }

  static Amounts withZeros(SortedMap<String, Long> byName) {
    StringJoiner text = new StringJoiner(" ");
    byName.forEach((name, amount) -> text.add(name + "=" + amount));
    return parse(text.toString().getBytes(US_ASCII), true);
  }

  /** Throws {@link IllegalArgumentException} unless a dimension may have this name. */
  public static void requireName(String name) {
    if (!Terms.isName(name)) {
      throw new IllegalArgumentException(
          "the name of a dimension must have 1 to 63 ASCII letters, digits or ._/-");
    }
  }

  public SortedMap<String, Long> byName() {
    SortedMap<String, Long> all = new TreeMap<>();
    for (int i = 0; i < dimensions; i++) {
      if (all.put(name(i), amounts[i]) != null) {
        throw new IllegalArgumentException("amounts name '" + name(i) + "' twice");
      }
    }
    return all;
  }

  public int dimensions() {
    return dimensions;
  }

  /** The terms of the text that was parsed. The limit on dimensions counts its zeros too. */
  public int writtenTerms() {
    return writtenTerms;
  }

  String name(int dimension) {
    int from = offsets[2 * dimension];
    return new String(text, from, amountAt(dimension) - 1 - from, US_ASCII);
  }

  long amount(int dimension) {
    return amounts[dimension];
  }

  /** Where the number of a dimension begins in the text. */
  int amountAt(int dimension) {
    return offsets[2 * dimension + 1];
  }

  /**
   * Returns the index here of the dimension that {@code other} has at {@code wanted}, or -1. The
   * search begins at {@code from}: names ascend, so a caller continues after its last match.
   */
  int indexOf(Amounts other, int wanted, int from) {
    for (int i = from; i < dimensions; i++) {
      if (hasSameName(offsets[2 * i], other.text, other.offsets[2 * wanted])) {
        return i;
      }
    }
    return -1;
  }

  private boolean hasSameName(int from, byte[] other, int otherFrom) {
    for (int i = 0; text[from + i] == other[otherFrom + i]; i++) {
      if (text[from + i] == '=') {
        return true;
      }
    }
    return false;
  }

  /** The amount of the dimension {@code name}; 0 if it has none. */
  public long get(String name) {
    for (int i = 0; i < dimensions; i++) {
      if (name(i).equals(name)) {
        return amounts[i];
      }
    }
    return 0;
  }

  /** For each dimension of {@code wanted}, the amount that it has here. */
  public long[] inDimensionsOf(Amounts wanted) {
    return inDimensionsOf(wanted, amounts);
  }

  /** The same of {@code numbers}, which has one for each dimension here. It merges the names. */
  long[] inDimensionsOf(Amounts wanted, long[] numbers) {
    long[] found = new long[wanted.dimensions];
    int own = 0;
    for (int i = 0; i < found.length && own < dimensions; ) {
      int order =
          Arrays.compare(
              text,
              offsets[2 * own],
              amountAt(own) - 1,
              wanted.text,
              wanted.offsets[2 * i],
              wanted.amountAt(i) - 1);
      found[i] = order == 0 ? numbers[own] : 0;
      own += order <= 0 ? 1 : 0;
      i += order >= 0 ? 1 : 0;
    }
    return found;
  }

  /** Only the dimensions whose amount exceeds its entry in {@code limits}. */
  public Amounts above(long[] limits) {
    SortedMap<String, Long> exceeding = new TreeMap<>();
    for (int i = 0; i < dimensions; i++) {
      if (amounts[i] > limits[i]) {
        exceeding.put(name(i), amounts[i]);
      }
    }
    return exceeding.size() == dimensions ? this : of(exceeding);
  }

  /** These amounts plus {@code other}, or minus it if {@code sign} is -1. */
  Amounts plus(int sign, Amounts other) {
    SortedMap<String, Long> sum = byName();
    other.byName().forEach((name, amount) -> sum.merge(name, sign * amount, Math::addExact));
    return of(sum);
  }

  /** Whether no amount of {@code other} is larger. */
  public boolean covers(Amounts other) {
    int own = -1;
    for (int i = 0; i < other.dimensions; i++) {
      own = indexOf(other, i, own + 1);
      if (own < 0 || amounts[own] < other.amounts[i]) {
        return false;
      }
    }
    return true;
  }

  /** The bytes themselves, for encoders; the caller must not change them. */
  public byte[] text() {
    return text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Amounts given && Arrays.equals(text, given.text);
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
