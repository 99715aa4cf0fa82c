package dev.ordinal.common;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.text.BreakIterator;
import java.util.Locale;

/**
 * Escapes untrusted bytes and text for display on one line.
 *
 * <p>Anything that would act on a terminal or be invisible is written byte by byte as {@code \xNN}:
 * line breaks, control characters, escape sequences, bidirectional marks, invisible characters,
 * leading, trailing or repeated blanks, and bytes that are not UTF-8. All other text is unchanged.
 * A backslash before an {@code x} is written {@code \x5c}, so escaping never makes two texts look
 * the same.
 */
public final class Printable {
  /** Malformed bytes are decoded to these characters, which no valid text has. */
  private static final int STRAY_BYTE = 0xDC00;

  private static final int LETTER_BYTES_MAX = 4;

  private Printable() {}

  /** Escapes {@code text} unambiguously. */
  public static String of(String text) {
    return written(text, true);
  }

  /** {@code bytes} read as UTF-8; those that are not are shown one by one. */
  public static String of(byte[] bytes) {
    for (byte each : bytes) {
      if (each <= ' ' || each == 0x7F || each == '\\') {
        return of(decoded(bytes));
      }
    }
    return new String(bytes, StandardCharsets.US_ASCII);
  }

  /** Escapes the first {@code bytesMax} bytes at most, cut at a grapheme boundary. */
  public static String beginning(ByteBuffer bytes, int bytesMax) {
    // Decode one more character: it may combine with the last one, as an accent does.
    byte[] head = new byte[Math.min(bytes.remaining(), bytesMax + LETTER_BYTES_MAX)];
    bytes.get(bytes.position(), head);
    String text = decoded(head);
    BreakIterator letters = BreakIterator.getCharacterInstance(Locale.ROOT);
    letters.setText(text);
    int end = 0;
    int left = bytesMax;
    for (int next = letters.next(); next != BreakIterator.DONE; next = letters.next()) {
      left -= sizeOf(text.substring(end, next));
      if (left < 0) {
        break;
      }
      end = next;
    }
    return of(text.substring(0, end));
  }

  /**
   * Escapes a whole message, which may quote untrusted text, so that it stays on one line. Parts
   * that {@link #of(String)} has escaped are not changed again.
   */
  public static String line(String message) {
    return written(message, false);
  }

  private static String written(String text, boolean exactly) {
    StringBuilder shown = new StringBuilder(text.length() + 16);
    int[] letters = text.codePoints().toArray();
    for (int i = 0; i < letters.length; i++) {
      if (Visibility.isSeen(letters, i) && !(exactly && isAmbiguous(letters, i))) {
        shown.appendCodePoint(letters[i]);
      } else {
        escape(shown, letters[i]);
      }
    }
    return shown.toString();
  }

  private static boolean isAmbiguous(int[] letters, int i) {
    return switch (letters[i]) {
      case '\\' -> i + 1 < letters.length && letters[i + 1] == 'x';
      case ' ', '\u3000' ->
          i == 0 || i == letters.length - 1 || letters[i - 1] == ' ' || letters[i - 1] == '\u3000';
      default -> false;
    };
  }

  private static void escape(StringBuilder shown, int letter) {
    if (isStrayByte(letter)) {
      append(shown, letter - STRAY_BYTE);
    } else if (Character.getType(letter) == Character.SURROGATE) {
      append(shown, 0xE0 | (letter >> 12));
      append(shown, 0x80 | ((letter >> 6) & 0x3F));
      append(shown, 0x80 | (letter & 0x3F));
    } else {
      for (byte each : Character.toString(letter).getBytes(StandardCharsets.UTF_8)) {
        append(shown, each & 0xFF);
      }
    }
  }

  private static void append(StringBuilder shown, int value) {
    shown.append("\\x").append(Character.forDigit(value >> 4, 16));
    shown.append(Character.forDigit(value & 0xF, 16));
  }

  private static boolean isStrayByte(int letter) {
    return letter >= STRAY_BYTE + 0x80 && letter <= STRAY_BYTE + 0xFF;
  }

  private static String decoded(byte[] bytes) {
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    CoderResult result = decoder.decode(in, out, true);
    while (result.isMalformed()) {
      for (int i = 0; i < result.length(); i++) {
        out.put((char) (STRAY_BYTE | (in.get() & 0xFF)));
      }
      result = decoder.decode(in, out, true);
    }
    return out.flip().toString();
  }

  private static int sizeOf(String text) {
    return text.codePoints()
        .map(letter ->
            isStrayByte(letter)
                ? 1
                : Character.toString(letter).getBytes(StandardCharsets.UTF_8).length)
        .sum();
  }
}
