package dev.ordinal.demo.workload;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * How a file writes its table: what separates the fields, and which line is the header.
 *
 * @param headerLine counted from 1; what stands above is a title
 * @param header the names as the file has them
 * @param columns where each column is, by {@linkplain #normal normal name}
 */
record CsvLayout(
    char separator, long headerLine, List<String> header, Map<String, Integer> columns) {
  /** The header is among the first this many rows. */
  private static final int HEAD_ROWS = 20;

  private static final char[] SEPARATORS = {',', ';', '\t', '|'};

  /** The first line may tell a spreadsheet the separator, as {@code sep=;} does. */
  private static final String DECLARATION = "sep=";

  /**
   * The layout in which a line of {@code text} has all {@code required} columns.
   *
   * @param name what to call the file in messages
   */
  static CsvLayout find(String name, String text, List<String> required) throws IOException {
    char[] separators = separators(text);
    CsvLayout best = new CsvLayout(separators[0], 1, List.of(), Map.of());
    for (char separator : separators) {
      for (CsvLayout candidate : candidates(separator, text)) {
        if (candidate.known(required) > best.known(required) || best.header.isEmpty()) {
          best = candidate;
        }
      }
    }
    best.require(name, required);
    return best;
  }

  /** All rows, the header, a title and comments included. */
  static CsvReader<CsvRecord> records(char separator, String text) {
    return CsvReader.builder()
        .fieldSeparator(separator)
        .commentStrategy(CommentStrategy.READ)
        .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
        .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
        .ofCsvRecord(text);
  }

  /** {@code CPU Milli} and {@code cpu_milli} are the same column. */
  static String normal(String column) {
    return CsvRow.trimmed(column).toLowerCase(Locale.ROOT).replaceAll("[\\s\\u00a0-]+", "_");
  }

  private static char[] separators(String text) throws IOException {
    for (char separator : SEPARATORS) {
      try (CsvReader<CsvRecord> records = records(separator, text)) {
        String first =
            records.stream()
                .filter(row -> !row.isComment())
                .findFirst()
                .map(row -> row.getField(0))
                .orElse("");
        String declared = normal(first);
        if (declared.startsWith(DECLARATION)) {
          return first.length() > DECLARATION.length()
              ? new char[] {first.charAt(DECLARATION.length())}
              : new char[] {separator};
        }
      } catch (CsvParseException otherSeparator) {
        // Then the file does not begin with such a line.
      }
    }
    return SEPARATORS;
  }

  private static List<CsvLayout> candidates(char separator, String text) throws IOException {
    List<CsvLayout> candidates = new ArrayList<>();
    try (CsvReader<CsvRecord> records = records(separator, text)) {
      records.stream()
          .filter(row -> !row.isComment())
          .limit(HEAD_ROWS)
          .filter(row -> !CsvRow.isBlank(row))
          .forEach(row -> candidates.add(of(separator, row)));
    } catch (CsvParseException otherSeparator) {
      // The rows before that are candidates all the same.
    }
    return candidates;
  }

  private static CsvLayout of(char separator, CsvRecord row) {
    Map<String, Integer> columns = new HashMap<>();
    for (int i = 0; i < row.getFieldCount(); i++) {
      columns.putIfAbsent(normal(row.getField(i)), i);
    }
    List<String> header = row.getFields().stream().map(CsvRow::trimmed).toList();
    return new CsvLayout(separator, row.getStartingLineNumber(), header, columns);
  }

  private long known(List<String> required) {
    return required.stream().filter(columns::containsKey).count();
  }

  private void require(String name, List<String> required) throws MalformedCsvException {
    if (header.isEmpty()) {
      throw CsvTable.noRows(name, required);
    }
    for (String column : required) {
      if (!columns.containsKey(column)) {
        throw new MalformedCsvException(
            "%s line %d: no column %s; the columns are %s, required are %s"
                .formatted(name, headerLine, column, header, required));
      }
    }
    for (int i = 0; i < header.size(); i++) {
      String column = normal(header.get(i));
      if (!column.isEmpty() && columns.getOrDefault(column, i) != i) {
        throw new MalformedCsvException(
            "%s line %d: two columns are called %s; rename one"
                .formatted(name, headerLine, header.get(i)));
      }
    }
  }
}
