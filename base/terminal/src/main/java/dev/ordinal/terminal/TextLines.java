package dev.ordinal.terminal;

import dev.ordinal.common.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.CharBuffer;
import org.jspecify.annotations.Nullable;

/** Reads a {@link TextFile} of any size. Unlike {@code BufferedReader}, it bounds each line. */
public final class TextLines {
  private final Reader in;
  private final int lineCharactersMax;
  private final CharBuffer buffer = CharBuffer.allocate(8 << 10).flip();
  private long number;

  /** The caller closes {@code in}. */
  public TextLines(InputStream in, int lineCharactersMax) throws IOException {
    this.in = TextFile.reader(in);
    this.lineCharactersMax = lineCharactersMax;
  }

  /** The number of the line that {@link #next} read last, from 1. */
  public long number() {
    return number;
  }

  /**
   * The next line, without its line break; null at the end.
   *
   * @throws IllegalArgumentException if it is too long, or not text
   */
  public @Nullable String next() throws IOException {
    number++;
    if (!hasMore()) {
      return null;
    }
    StringBuilder line = new StringBuilder();
    for (char next = take(); next != '\n'; next = take()) {
      if (line.length() == lineCharactersMax) {
        throw new IllegalArgumentException(
            "a line has at most %,d characters".formatted(lineCharactersMax));
      }
      line.append(next);
    }
    if (line.indexOf(TextFile.NOT_TEXT) >= 0) {
      throw new IllegalArgumentException(TextFile.REFUSAL);
    }
    String text = line.toString();
    // Files that were concatenated keep their byte order marks.
    int start = text.startsWith("\uFEFF") ? 1 : 0;
    return text.substring(start, text.length() - (text.endsWith("\r") ? 1 : 0));
  }

  /** The end of the input also ends a line. */
  private char take() throws IOException {
    return hasMore() ? buffer.get() : '\n';
  }

  private boolean hasMore() throws IOException {
    if (buffer.hasRemaining()) {
      return true;
    }
    int read = in.read(buffer.clear());
    buffer.flip();
    return read > 0;
  }
}
