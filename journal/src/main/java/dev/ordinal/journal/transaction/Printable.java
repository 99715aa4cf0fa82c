package dev.ordinal.journal.transaction;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** Bytes as a person can read them: printable ASCII as it is, the rest as {@code \xNN}. */
final class Printable {
  private static final int BYTES_SHOWN_MAX = 64;
  private static final int END_CHARS = 100;

  private Printable() {}

  static String of(byte[] bytes) {
    return of(bytes, BYTES_SHOWN_MAX);
  }

  /** Leaves out the middle of a long text, because keys often differ only at their end. */
  static String bothEndsOf(byte[] bytes) {
    if (bytes.length <= 2 * END_CHARS && isPlain(bytes)) {
      return new String(bytes, StandardCharsets.US_ASCII);
    }
    int endBytes = Math.min(bytes.length, END_CHARS);
    String head = of(Arrays.copyOf(bytes, Math.min(bytes.length, 3 * END_CHARS)), bytes.length);
    if (head.length() <= 2 * END_CHARS) {
      return head;
    }
    String tail = of(Arrays.copyOfRange(bytes, bytes.length - endBytes, bytes.length), endBytes);
    return head.substring(0, END_CHARS) + "..." + tail.substring(tail.length() - END_CHARS);
  }

  private static String of(byte[] bytes, int shownMax) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < Math.min(bytes.length, shownMax); i++) {
      byte b = bytes[i];
      if (isPlain(b)) {
        text.append((char) b);
      } else {
        text.append("\\x").append(HexFormat.of().toHexDigits(b));
      }
    }
    if (bytes.length > shownMax) {
      text.append("... (").append(bytes.length).append(" bytes)");
    }
    return text.toString();
  }

  private static boolean isPlain(byte[] bytes) {
    for (byte b : bytes) {
      if (!isPlain(b)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isPlain(byte b) {
    return b >= ' ' && b <= '~' && b != '\\';
  }
}
