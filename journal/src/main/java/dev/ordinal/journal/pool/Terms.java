package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;

/**
 * A cursor over terms such as {@code cpu=500} or {@code cpu=500/4000}, with one space between them.
 * It throws {@link IllegalArgumentException} at a term that has another form.
 */
final class Terms {
  private static final long NO_CAPACITY = -1;

  private final byte[] text;
  private int at;
  private int nameFrom;
  private int nameUntil;
  private int previousFrom;
  private int previousUntil;
  private int capacityAt;
  private long amount;
  private long capacity;

  /** The cursor stands before the first term. */
  Terms(byte[] text) {
    this.text = text;
  }

  /** Goes to the next term. Returns false if there is none. */
  boolean next() {
    if (at == text.length) {
      return false;
    }
    require(at == 0 || skip(' '));
    previousFrom = nameFrom;
    previousUntil = nameUntil;
    nameFrom = at;
    while (at < text.length && isInName(text[at])) {
      at++;
    }
    nameUntil = at;
    require(at > nameFrom && at - nameFrom <= Amounts.NAME_BYTES_MAX && skip('='));
    amount = number();
    capacityAt = at + 1;
    capacity = skip('/') ? number() : NO_CAPACITY;
    return true;
  }

  /** Whether a dimension may have this name. Labels have the same syntax. */
  static boolean isName(String name) {
    boolean isValid = !name.isEmpty() && name.length() <= Amounts.NAME_BYTES_MAX;
    for (int i = 0; isValid && i < name.length(); i++) {
      isValid = isInName(name.charAt(i));
    }
    return isValid;
  }

  private static boolean isInName(int c) {
    // The range from '-' to '9' has '.', '/' and the digits.
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '-' && c <= '9') || c == '_';
  }

  private boolean skip(char wanted) {
    boolean isHere = at < text.length && text[at] == wanted;
    at += isHere ? 1 : 0;
    return isHere;
  }

  private long number() {
    int from = at;
    long number = 0;
    for (; at < text.length && text[at] >= '0' && text[at] <= '9'; at++) {
      require(number <= Long.MAX_VALUE / 10);
      number = number * 10 + text[at] - '0';
      require(number >= 0);
    }
    require(at > from);
    return number;
  }

  /** Throws the error of the syntax unless {@code holds}. */
  void require(boolean holds) {
    if (!holds) {
      throw new IllegalArgumentException(
          "amounts must look like 'cpu=500 memory=1024', with names of 1 to 63 letters, digits or"
              + " ._/- and numbers below 2^63, but are wrong at byte "
              + at);
    }
  }

  /** The first number of the term. */
  long amount() {
    return amount;
  }

  boolean hasCapacity() {
    return capacity != NO_CAPACITY;
  }

  long capacity() {
    return capacity;
  }

  /** Whether the name follows that of the previous term, and the first number has no leading 0. */
  boolean isCanonical() {
    return text[amountAt()] != '0'
        && Arrays.compare(text, nameFrom, nameUntil, text, previousFrom, previousUntil) > 0;
  }

  String name() {
    return new String(text, nameFrom, nameUntil - nameFrom, US_ASCII);
  }

  /** This and the next methods return offsets in the text. */
  int nameAt() {
    return nameFrom;
  }

  int amountAt() {
    return nameUntil + 1;
  }

  int capacityAt() {
    return capacityAt;
  }

  int end() {
    return at;
  }
}
