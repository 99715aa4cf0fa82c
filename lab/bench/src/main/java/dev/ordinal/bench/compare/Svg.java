package dev.ordinal.bench.compare;

import java.util.Locale;

/** The elements of a picture, in the order in which they are drawn. */
final class Svg {
  private final StringBuilder body = new StringBuilder();

  @SuppressWarnings("AnnotateFormatMethod") // This module lacks that annotation.
  void draw(String element, Object... values) {
    body.append(String.format(Locale.ROOT, element, values)).append('\n');
  }

  String document(int width, int height) {
    return String.format(
        Locale.ROOT,
        """
        <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d"
             font-family="sans-serif" font-size="13">
        <rect width="100%%" height="100%%" fill="white"/>
        %s</svg>
        """,
        width,
        height,
        body);
  }
}
