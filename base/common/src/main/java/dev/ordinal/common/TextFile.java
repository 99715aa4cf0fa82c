package dev.ordinal.common;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes what people save: UTF-8, or the encoding that a byte order mark names. */
public final class TextFile {
  /**
   * Stands for bytes that are not text. No text has it, but UTF-16 without a mark is full of it.
   */
  public static final String NOT_TEXT = "\0";

  /** The message for input that has {@link #NOT_TEXT}. */
  public static final String REFUSAL =
      "this is not text in UTF-8, or in UTF-16 with a byte order mark; save the file as UTF-8";

  private TextFile() {}

  /**
   * The text of {@code file}, without its byte order mark.
   *
   * @throws IOException if it cannot be read, or is not text
   */
  public static String read(Path file) throws IOException {
    return decode(file.toString(), Files.readAllBytes(file));
  }

  /**
   * As {@link #read}, for bytes that have been read already.
   *
   * @param name what to call them in messages
   * @throws IOException if they are not text; it names the line
   */
  public static String decode(String name, byte[] bytes) throws IOException {
    String text = IOUtils.toString(reader(new ByteArrayInputStream(bytes)));
    int wrong = text.indexOf(NOT_TEXT);
    if (wrong >= 0) {
      long line = text.substring(0, wrong + 1).lines().count();
      throw new IOException("%s line %d: %s".formatted(Printable.of(name), line, REFUSAL));
    }
    return text;
  }

  /** The text of {@code in}, with {@link #NOT_TEXT} in place of invalid bytes. */
  public static Reader reader(InputStream in) throws IOException {
    BOMInputStream bytes =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
            .get();
    Charset charset =
        Charset.forName(Objects.requireNonNullElse(bytes.getBOMCharsetName(), "UTF-8"));
    return new InputStreamReader(
        bytes,
        charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(NOT_TEXT));
  }
}
