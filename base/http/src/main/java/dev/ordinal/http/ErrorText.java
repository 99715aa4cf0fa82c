package dev.ordinal.http;

import dev.ordinal.common.Printable;
import org.jspecify.annotations.Nullable;

/** Error messages for clients: one line of limited length, without control characters. */
public final class ErrorText {
  /** Messages quote the refused text, which can be very long. */
  private static final int LETTERS_MAX = 1_000;

  /** Messages say what is allowed at their beginning or end, so both are kept. */
  private static final int KEPT = LETTERS_MAX / 2;

  private ErrorText() {}

  public static String of(@Nullable String message) {
    String text = String.valueOf(message);
    int left = text.length() - LETTERS_MAX;
    return Printable.line(
        left <= 0
            ? text
            : "%s [%d more letters] %s"
                .formatted(text.substring(0, KEPT), left, text.substring(text.length() - KEPT)));
  }
}
