package dev.ordinal.console.view;

import dev.ordinal.common.Printable;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The bytes of a value as text with its lines and blanks. Other invisible bytes are escaped. */
final class ValueText {
  /** Enough for a line of a table, however many bytes its characters have. */
  private static final int EXCERPT_BYTES = 4 * ShownContent.BRIEF;

  private ValueText() {}

  /** The text of at most {@code bytesMax} bytes from {@code start} on. */
  static String of(byte[] bytes, int start, int bytesMax) {
    return Printable.beginning(ByteBuffer.wrap(bytes, start, bytes.length - start), bytesMax)
        .replace("\\x0d\\x0a", "\n")
        .replace("\\x0a", "\n")
        .replace("\\x09", "\t")
        .replace("\\x20", " ");
  }

  /** The part of {@code bytes} in which they begin to differ from {@code other}. */
  static String excerpt(byte[] bytes, byte[] other) {
    int start = FieldChanges.startBefore(Arrays.mismatch(bytes, other));
    int earliest = Math.max(0, start - 3);
    while (start > earliest && continuesCharacter(bytes[start])) {
      start--;
    }
    return (start > 0 ? "…" : "")
        + of(bytes, start, EXCERPT_BYTES)
        + (start + EXCERPT_BYTES < bytes.length ? "…" : "");
  }

  private static boolean continuesCharacter(byte utf8) {
    return (utf8 & 0xC0) == 0x80;
  }
}
