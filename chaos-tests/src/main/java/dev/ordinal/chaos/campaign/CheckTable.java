package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.Check;
import dev.ordinal.terminal.Table;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of the checked guarantees, for the terminal, the summary and the page of a run. */
record CheckTable(List<Check> checks) {
  private static final List<String> HEADER = List.of("guarantee", "checker", "checked", "result");

  /** The cells below the header. */
  List<List<String>> rows() {
    return checks.stream().map(CheckTable::cells).toList();
  }

  String text() {
    Table table = new Table(HEADER.toArray(String[]::new));
    rows().forEach(cells -> table.row(cells.toArray()));
    return table.text();
  }

  String markdown() {
    List<String> rule = HEADER.stream().map(_ -> "---").toList();
    return Stream.concat(Stream.of(HEADER, rule), rows().stream())
        .map(cells -> "| " + String.join(" | ", cells) + " |\n")
        .collect(Collectors.joining());
  }

  private static List<String> cells(Check check) {
    String unit = check.checked() == 1 ? check.unit().replaceFirst("s$", "") : check.unit();
    String checked = String.format(Locale.ROOT, "%,d %s", check.checked(), unit);
    return List.of(check.guarantee(), check.checker(), checked, result(check));
  }

  private static String result(Check check) {
    if (check.violations() > 0) {
      return String.format(Locale.ROOT, "FAILED (%,d)", check.violations());
    }
    return check.checked() == 0 ? "not checked" : "held";
  }
}
