package dev.ordinal.replay.source;

import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.MalformedCsvException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Finds a file's columns by Slurm's fields, so that {@code Job ID} counts as {@code jobid}. */
final class SacctColumns {
  private final Map<String, String> columns = new HashMap<>();
  private final Set<String> used = new HashSet<>();

  SacctColumns(List<String> header) {
    header.stream()
        .map(CsvRow::columnOf)
        .forEach(column -> columns.putIfAbsent(column.replace("_", ""), column));
  }

  boolean has(String field) {
    return columns.containsKey(field);
  }

  /** Returns the columns that have given a value. */
  Set<String> used() {
    return used;
  }

  /** Returns a field as it stands. Its column does not count as used. */
  String peek(CsvRow row, String field) {
    return row.text(column(field));
  }

  /** Returns the first of these fields that is not empty. A name may well be "none". */
  Optional<String> name(CsvRow row, List<String> fields) {
    Optional<String> found = fields.stream().filter(each -> !peek(row, each).isEmpty()).findFirst();
    found.map(this::column).ifPresent(used::add);
    return found.map(field -> peek(row, field));
  }

  /** Parses the first of these fields that has a value. */
  <T> Optional<T> value(CsvRow row, List<String> fields, Function<String, T> parser)
      throws MalformedCsvException {
    for (String field : fields) {
      String text = peek(row, field);
      if (!SlurmValues.isMissing(text)) {
        used.add(column(field));
        try {
          return Optional.of(parser.apply(text));
        } catch (IllegalArgumentException wrong) {
          throw row.malformed(column(field), String.valueOf(wrong.getMessage()));
        }
      }
    }
    return Optional.empty();
  }

  private String column(String field) {
    return columns.getOrDefault(field, field);
  }
}
