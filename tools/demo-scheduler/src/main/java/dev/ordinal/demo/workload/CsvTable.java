package dev.ordinal.demo.workload;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import dev.ordinal.common.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a CSV file, as programs write it and as people save it from a spreadsheet. Fields are
 * separated by commas, semicolons, tabs or vertical bars, or as a line {@code sep=} says. Columns
 * are found by name, in any order and letter case; unknown ones, empty rows and a title above the
 * header are ignored. The text is UTF-8, or UTF-16 with a byte order mark. A line that starts with
 * {@code #} is a comment.
 */
public final class CsvTable {
  private CsvTable() {}

  /** Turns a row into what it describes. */
  public interface RowReader<T> {
    T read(CsvRow row) throws MalformedCsvException;
  }

  /**
   * The rows of {@code file}, in their order.
   *
   * @param required columns without which the file cannot be read, in lower case
   * @throws NoSuchFileException if there is no such file
   * @throws MalformedCsvException if the file is not as it should be
   */
  public static <T> List<T> read(Path file, List<String> required, RowReader<T> rowReader)
      throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new NoSuchFileException(
          file.toString(), null, "expected a CSV file with the columns " + required);
    }
    return read(file.toString(), Files.readAllBytes(file), required, rowReader);
  }

  /**
   * As {@link #read(Path, List, RowReader)}, for a file that has been read already.
   *
   * @param name what to call the file in messages
   */
  public static <T> List<T> read(
      String name, byte[] bytes, List<String> required, RowReader<T> rowReader) throws IOException {
    String text = text(name, bytes);
    CsvLayout layout = CsvLayout.find(name, text, required);
    List<T> rows = new ArrayList<>();
    try (CsvReader<CsvRecord> records = CsvLayout.records(layout.separator(), text)) {
      CsvRecord last = null;
      for (CsvRecord fields : records) {
        last = fields;
        if (fields.isComment()) {
          requireComment(name, layout, fields);
        } else if (fields.getStartingLineNumber() > layout.headerLine()
            && !CsvRow.isBlank(fields)) {
          rows.add(rowReader.read(CsvRow.of(name, layout, fields)));
        }
      }
      requireClosed(name, last, text);
    } catch (CsvParseException e) {
      throw new MalformedCsvException("%s: %s".formatted(name, e.getMessage()));
    }
    if (rows.isEmpty()) {
      throw noRows(name, required);
    }
    return rows;
  }

  private static String text(String name, byte[] bytes) throws MalformedCsvException {
    try {
      return TextFile.decode(name, bytes);
    } catch (IOException notText) {
      throw new MalformedCsvException(String.valueOf(notText.getMessage()));
    }
  }

  /** Names such as {@code #1} and {@code #2} would make their rows comments. */
  private static void requireComment(String name, CsvLayout layout, CsvRecord comment)
      throws MalformedCsvException {
    String text = comment.getField(0);
    long separators = text.chars().filter(each -> each == layout.separator()).count();
    if (comment.getStartingLineNumber() > layout.headerLine()
        && separators == layout.header().size() - 1
        && text.matches("\\d+\\W.*")) {
      throw new MalformedCsvException(
          "%s line %d: a line that begins with # is a comment; if it is a row, put its first field"
                  .formatted(name, comment.getStartingLineNumber())
              + " in quotes, else delete it");
    }
  }

  /** Detects an unclosed quote, which would swallow all later rows. */
  private static void requireClosed(String name, @Nullable CsvRecord last, String text)
      throws MalformedCsvException {
    if (last != null
        && !text.trim().endsWith("\"")
        && last.getField(last.getFieldCount() - 1).indexOf('\n') >= 0) {
      throw new MalformedCsvException(
          "%s line %d: a quote is not closed".formatted(name, last.getStartingLineNumber()));
    }
  }

  static MalformedCsvException noRows(String name, List<String> required) {
    return new MalformedCsvException(
        "%s: no rows; expected a line with the columns %s and at least one row"
            .formatted(name, required));
  }
}
