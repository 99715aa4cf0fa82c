package dev.ordinal.demo.workload;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The names in one column of a table of nodes or tasks; each row needs its own. */
final class RowNames {
  /** What spreadsheets and people call the row below a table that adds it up. */
  private static final Set<String> TOTALS =
      Set.of(
          "total",
          "totals",
          "grandtotal",
          "totale",
          "totaal",
          "eindtotaal",
          "sum",
          "summe",
          "gesamt",
          "gesamtergebnis",
          "ergebnis",
          "somme",
          "totalgénéral",
          "totalgeneral",
          "suma");

  private final String column;
  private final Map<String, Long> linesByName = new HashMap<>();
  private long cpuMilliSum;

  RowNames(String column) {
    this.column = column;
  }

  private static boolean isTotal(String name) {
    return TOTALS.contains(name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", ""));
  }

  /** The name of the next row. */
  String next(CsvRow row) throws MalformedCsvException {
    String name = row.name(column);
    Long earlier = linesByName.putIfAbsent(name, row.line());
    if (earlier != null) {
      throw row.malformed(column, "a name of its own; line " + earlier + " has the same");
    }
    long cpuMilli = row.integer("cpu_milli", 0, WorkloadReader.AMOUNT_MAX);
    if (cpuMilli > 0 && cpuMilli == cpuMilliSum && isTotal(name)) {
      throw row.malformed(
          column, "another name, because this row adds up those above it; delete it if it does");
    }
    cpuMilliSum += cpuMilli;
    return name;
  }
}
