package dev.ordinal.replay.report;

import dev.ordinal.common.Printable;
import dev.ordinal.replay.measure.Report;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report as tables for the terminal. */
public final class ReportText {
  private ReportText() {}

  public static String of(Report report) {
    Comparison comparison = new Comparison(report, Extent.ofText());
    List<List<String>> rows = new ArrayList<>();
    List<Comparison.Section> sections = new ArrayList<>(comparison.overall());
    if (comparison.classes().size() > 1) {
      comparison.classes().forEach(each -> sections.add(each.section()));
    }
    for (Comparison.Section section : sections) {
      rows.add(row(section.title(), report.runs().stream().map(_ -> "")));
      section
          .lines()
          .forEach(line ->
              rows.add(row("  " + line.label(), line.cells().stream().map(Comparison.Cell::text))));
    }
    List<String> parts = new ArrayList<>();
    parts.add(Printable.line(report.source()) + "\n" + comparison.summary());
    parts.add(table(row("", report.runs().stream().map(Report.Run::name)), rows));
    for (Comparison.Breakdown each : comparison.breakdowns()) {
      parts.add("In the run '%s':\n%s".formatted(each.run(), table(each.columns(), each.rows())));
    }
    if (!report.notes().isEmpty()) {
      parts.add(report.notes().stream().map(Printable::line).collect(Collectors.joining("\n")));
    }
    return String.join("\n\n", parts);
  }

  private static List<String> row(String label, Stream<String> cells) {
    return Stream.concat(Stream.of(label), cells).toList();
  }

  private static String table(List<String> columns, List<List<String>> rows) {
    Table table = new Table(columns.toArray(String[]::new)).withNumbersFrom(1);
    rows.forEach(row -> table.row(row.toArray()));
    return table.text();
  }
}
