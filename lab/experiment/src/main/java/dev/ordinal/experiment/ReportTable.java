package dev.ordinal.experiment;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;
import dev.ordinal.demo.workload.SpreadsheetText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A table of text cells, with the same columns in every row. */
record ReportTable(List<String> columns, List<List<String>> rows) {
  ReportTable() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  /** Adds a row, to which {@link Row#cell} adds. */
  Row row() {
    List<String> cells = new ArrayList<>();
    rows.add(cells);
    return new Row(columns, cells);
  }

  /** A row that is being written. */
  record Row(List<String> columns, List<String> cells) {
    /**
     * Adds a cell. Fractions get four decimals and enum constants are in lower case. Values that
     * are not finite are left empty.
     */
    Row cell(String column, Object value) {
      if (cells.size() == columns.size()) {
        columns.add(column);
      } else if (!columns.get(cells.size()).equals(column)) {
        throw new IllegalArgumentException("%s is not the next of %s".formatted(column, columns));
      }
      cells.add(text(value));
      return this;
    }

    private static String text(Object value) {
      return switch (value) {
        case Double number ->
            Double.isFinite(number) ? String.format(Locale.ROOT, "%.4f", number) : "";
        case Enum<?> word -> word.name().toLowerCase(Locale.ROOT);
        default -> value.toString();
      };
    }
  }

  void write(Path file) throws IOException {
    try (CsvWriter csv = CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(file)) {
      csv.writeRecord(columns);
      rows.forEach(row -> csv.writeRecord(row.stream().map(SpreadsheetText::written).toList()));
    }
  }
}
