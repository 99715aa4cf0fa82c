package dev.ordinal.terminal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads text of any size line by line, in the encodings of {@link TextFile}. */
public final class TextLines {
  private final InputStream in;
  private final int lineBytesMax;
  private final Charset charset;

  /** A line feed in that encoding. */
  private final byte[] lineFeed;

  private byte[] buffer = new byte[64 << 10];

  /** The bytes of {@code buffer} that were not returned yet. */
  private int start;

  private int end;
  private long number;

  /** The caller closes {@code in}. */
  public TextLines(InputStream in, int lineBytesMax) throws IOException {
    this.in = in;
    this.lineBytesMax = lineBytesMax;
    this.end = in.readNBytes(buffer, 0, 2);
    this.charset = TextFile.charset(Arrays.copyOf(buffer, end));
    this.lineFeed = "\n".getBytes(charset);
  }

  /** The number of the line that {@link #next} read last, from 1. */
  public long number() {
    return number;
  }

  /**
   * The next line, without its line break and byte order mark; null at the end.
   *
   * @throws IllegalArgumentException if it is too long, or no text
   */
  public @Nullable String next() throws IOException {
    number++;
    int length = 0;
    while (has(length + lineFeed.length)) {
      int at = start + length;
      if (buffer[at] == lineFeed[0]
          && buffer[at + lineFeed.length - 1] == lineFeed[lineFeed.length - 1]) {
        return take(length, lineFeed.length);
      }
      length += lineFeed.length;
      if (length > lineBytesMax) {
        throw new IllegalArgumentException("a line has at most %,d bytes".formatted(lineBytesMax));
      }
    }
    return start == end ? null : take(end - start, 0);
  }

  /** Reads until {@code count} bytes are buffered. Returns false if the input ends before. */
  private boolean has(int count) throws IOException {
    while (end - start < count) {
      if (end == buffer.length) {
        buffer = Arrays.copyOfRange(buffer, start, start + Math.max(buffer.length, 2 * count));
        end -= start;
        start = 0;
      }
      int read = in.read(buffer, end, buffer.length - end);
      if (read < 0) {
        return false;
      }
      end += read;
    }
    return true;
  }

  private String take(int length, int skipped) {
    ByteBuffer bytes = ByteBuffer.wrap(buffer, start, length);
    start += length + skipped;
    try {
      String line = charset.newDecoder().decode(bytes).toString();
      int from = line.indexOf(TextFile.MARK) == 0 ? 1 : 0;
      return line.substring(from, line.length() - (line.endsWith("\r") ? 1 : 0));
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(
          "this is not text in UTF-8 or UTF-16; save the file as UTF-8", e);
    }
  }
}
