package dev.ordinal.journal.store;

import dev.ordinal.journal.transaction.Key;

/**
 * An order-preserving encoding of a key, to which a suffix can be appended. The rows sort like
 * their keys, and the rows of one key stay adjacent.
 *
 * <pre>
 *   0x00 becomes 0x00 0xFF; closed by 0x00 0x01
 * </pre>
 *
 * The terminator 0x00 0x01 sorts before every continuation of a longer key, including 0x00 0xFF.
 */
final class EscapedKey {
  private static final int CLOSING_BYTES = 2;

  private EscapedKey() {}

  /** Encodes {@code key}, and leaves this many free bytes before and behind it. */
  static byte[] of(Key key, int before, int behind) {
    byte[] bytes = key.bytes();
    int zeros = 0;
    for (byte b : bytes) {
      zeros += b == 0 ? 1 : 0;
    }
    byte[] row = new byte[before + bytes.length + zeros + CLOSING_BYTES + behind];
    int at = before;
    for (byte b : bytes) {
      row[at++] = b;
      if (b == 0) {
        row[at++] = (byte) 0xFF;
      }
    }
    row[at + 1] = 1;
    return row;
  }

  /** Decodes the key between {@code from} and {@code to}, which includes the terminator. */
  static Key decode(byte[] row, int from, int to) {
    int end = to - CLOSING_BYTES;
    int zeros = 0;
    for (int at = from; at < end; at++) {
      zeros += row[at] == 0 ? 1 : 0;
    }
    byte[] bytes = new byte[end - from - zeros];
    int length = 0;
    for (int at = from; at < end; at++) {
      bytes[length++] = row[at];
      if (row[at] == 0) {
        at++;
      }
    }
    return Key.wrap(bytes);
  }
}
