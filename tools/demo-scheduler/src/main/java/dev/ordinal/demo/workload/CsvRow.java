package dev.ordinal.demo.workload;

import de.siegmar.fastcsv.reader.CsvRecord;
import java.util.List;
import java.util.stream.IntStream;

/** One row of a {@link CsvTable}, with typed access to its fields. */
public final class CsvRow {
  /** A longer name would leave no capacity in a key of the store for its suffix. */
  private static final int NAME_LENGTH_MAX = 253;

  private final String table;
  private final CsvLayout layout;
  private final CsvRecord fields;

  private CsvRow(String table, CsvLayout layout, CsvRecord fields) {
    this.table = table;
    this.layout = layout;
    this.fields = fields;
  }

  static CsvRow of(String table, CsvLayout layout, CsvRecord fields) throws MalformedCsvException {
    int wanted = layout.header().size();
    if (fields.getFieldCount() != wanted) {
      throw new MalformedCsvException(
          "%s line %d: the row has %d fields, and the header %d; a field that contains '%s' is put"
                  .formatted(
                      table,
                      fields.getStartingLineNumber(),
                      fields.getFieldCount(),
                      wanted,
                      layout.separator() == '\t' ? "a tab" : layout.separator())
              + " in double quotes");
    }
    return new CsvRow(table, layout, fields);
  }

  static boolean isBlank(CsvRecord fields) {
    return fields.getFields().stream().allMatch(field -> trimmed(field).isEmpty());
  }

  /** Without blanks around, also those that do not break lines. */
  static String trimmed(String field) {
    return field.replace('\u00a0', ' ').strip();
  }

  /** Counted from 1. */
  public long line() {
    return fields.getStartingLineNumber();
  }

  /** The names of the table's columns, as the file has them. */
  public List<String> header() {
    return layout.header();
  }

  /** Returns the name by which a column with this title is found. */
  public static String columnOf(String title) {
    return CsvLayout.normal(title);
  }

  /** Whether the table has this column. */
  public boolean has(String column) {
    return layout.columns().containsKey(column);
  }

  /** Whether a field has a value although its column has no name. */
  public boolean hasUntitledValue() {
    return IntStream.range(0, header().size())
        .anyMatch(at -> header().get(at).isEmpty() && !trimmed(fields.getField(at)).isEmpty());
  }

  /** The trimmed field, or the empty string if there is no such column. */
  public String text(String column) {
    Integer at = layout.columns().get(column);
    return at == null ? "" : SpreadsheetText.read(trimmed(fields.getField(at)));
  }

  /** A name that can be a part of a key in the store. */
  String name(String column) throws MalformedCsvException {
    String name = text(column);
    boolean printable = name.chars().noneMatch(c -> c <= ' ' || c == '/' || c == 0x7f);
    if (name.isEmpty() || name.length() > NAME_LENGTH_MAX || !printable) {
      throw malformed(
          column, "1 to " + NAME_LENGTH_MAX + " characters without blanks and without /");
    }
    return name;
  }

  /** An integer from {@code low} to {@code high}. */
  public long integer(String column, long low, long high) throws MalformedCsvException {
    String text = text(column);
    if (WholeNumber.isAmbiguous(text)) {
      throw new MalformedCsvException(
          "%s: '%s' can mean thousands or decimals; write the number without '%s'"
              .formatted(place(column), text, text.replaceAll("[-+\\d]", "")));
    }
    long value;
    try {
      value = WholeNumber.parse(text);
    } catch (NumberFormatException e) {
      throw malformed(column, "an integer from %d to %d".formatted(low, high));
    }
    if (value < low || value > high) {
      throw malformed(column, "an integer from %d to %d".formatted(low, high));
    }
    return value;
  }

  /** An integer from 0 to {@code high}; an empty field is 0. */
  int integerOrZero(String column, int high) throws MalformedCsvException {
    return text(column).isEmpty() ? 0 : (int) integer(column, 0, high);
  }

  /** Returns the error for a field that is not as {@code allowed} says. */
  public MalformedCsvException malformed(String column, String allowed) {
    return new MalformedCsvException(
        "%s: '%s' is not allowed; it must be %s".formatted(place(column), text(column), allowed));
  }

  private String place(String column) {
    return "%s line %d, column %s".formatted(table, line(), column);
  }
}
