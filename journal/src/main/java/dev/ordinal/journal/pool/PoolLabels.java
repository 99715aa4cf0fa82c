package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels of a pool, such as a machine's zone. Immutable.
 *
 * <p>It keeps only their part of the pool's text: a term {@code " label:NAME:VALUE"} for each,
 * ascending by name. All versions of a pool share it, and their texts copy it as it is.
 */
public final class PoolLabels {
  /** The labels of one pool. */
  public static final int COUNT_MAX = 32;

  public static final PoolLabels NONE = new PoolLabels(new byte[0]);

  private static final String TERM = " label:";

  private final byte[] text;

  private PoolLabels(byte[] text) {
    this.text = text;
  }

  /** Throws {@link IllegalArgumentException} if a label is not {@linkplain #require valid}. */
  public static PoolLabels of(Map<String, String> byName) {
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> label : new TreeMap<>(byName).entrySet()) {
      require(label.getKey(), label.getValue());
      text.append(TERM).append(label.getKey()).append(':').append(label.getValue());
    }
    return byName.isEmpty() ? NONE : new PoolLabels(text.toString().getBytes(US_ASCII));
  }

  /**
   * Checks a label, or only its name if {@code value} is null.
   *
   * @throws IllegalArgumentException unless each has 1 to 63 ASCII letters, digits or {@code ._/-}
   */
  public static void require(String name, @Nullable String value) {
    if (!Terms.isName(name)) {
      throw new IllegalArgumentException(
          "the name of a pool's label must have 1 to 63 ASCII letters, digits or ._/-");
    }
    if (value != null && !Terms.isName(value)) {
      throw new IllegalArgumentException(
          "the value of the label " + name + " must have 1 to 63 ASCII letters, digits or ._/-");
    }
  }

  /** Picks its terms out of a pool's text. The caller must check that they are canonical. */
  static PoolLabels parse(String terms) {
    return terms.contains(TERM) ? of(read(terms)) : NONE;
  }

  private static SortedMap<String, String> read(String terms) {
    SortedMap<String, String> byName = new TreeMap<>();
    for (int at = terms.indexOf(TERM); at >= 0; at = terms.indexOf(TERM, at + 1)) {
      int nameAt = at + TERM.length();
      int space = terms.indexOf(' ', nameAt);
      int end = space < 0 ? terms.length() : space;
      int colon = terms.indexOf(':', nameAt, end);
      if (colon >= 0) {
        byName.put(terms.substring(nameAt, colon), terms.substring(colon + 1, end));
      }
    }
    return byName;
  }

  /** The value of the label {@code name}; null if there is none. */
  public @Nullable String get(String name) {
    for (int at = 0; at < text.length; ) {
      int nameAt = at + TERM.length();
      int colon = indexOf(':', nameAt);
      at = indexOf(' ', colon);
      if (colon - nameAt == name.length() && isAt(nameAt, name)) {
        return new String(text, colon + 1, at - colon - 1, US_ASCII);
      }
    }
    return null;
  }

  /** Returns the end of the text if {@code wanted} does not follow. */
  private int indexOf(char wanted, int from) {
    int at = from;
    while (at < text.length && text[at] != wanted) {
      at++;
    }
    return at;
  }

  private boolean isAt(int from, String name) {
    for (int i = 0; i < name.length(); i++) {
      if (text[from + i] != name.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** A new map, which the caller may change. */
  public SortedMap<String, String> byName() {
    return read(toString());
  }

  /** The bytes of their terms in the pool's text: 8 for each label beside its name and value. */
  public int textBytes() {
    return text.length;
  }

  /** The bytes themselves; the caller must not change them. */
  byte[] text() {
    return text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PoolLabels labels && Arrays.equals(text, labels.text);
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
