package dev.ordinal.terminal;

import dev.ordinal.common.Printable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Text as editors and spreadsheets save it: in UTF-8 or UTF-16, with or without a byte order mark.
 */
public final class TextFile {
  static final char MARK = '\uFEFF';

  private TextFile() {}

  /**
   * What {@code file} says, without its byte order mark.
   *
   * @throws IOException if it cannot be read, or holds no text
   */
  public static String read(Path file) throws IOException {
    return decode(file.toString(), Files.readAllBytes(file));
  }

  /**
   * As {@link #read}, for bytes that have been read already.
   *
   * @param name what to call them in messages
   * @throws IOException if they are no text; it names the line
   */
  public static String decode(String name, byte[] bytes) throws IOException {
    CharsetDecoder decoder = charset(bytes).newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length + 1);
    CoderResult result = decoder.decode(in, out, true);
    out.flip();
    if (result.isError()) {
      throw new IOException(
          "%s line %d: this is not text in UTF-8 or UTF-16; save the file as UTF-8"
              .formatted(Printable.of(name), out.chars().filter(c -> c == '\n').count() + 1));
    }
    return out.toString().substring(!out.isEmpty() && out.get(0) == MARK ? 1 : 0);
  }

  /** No text has a zero character, so one in the first two bytes is half of a UTF-16 unit. */
  static Charset charset(byte[] bytes) {
    if (bytes.length < 2) {
      return StandardCharsets.UTF_8;
    }
    int unit = (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
    if (unit == 0xfffe || (unit != 0 && bytes[1] == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return unit == MARK || (unit != 0 && bytes[0] == 0)
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }
}
