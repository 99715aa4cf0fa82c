package dev.ordinal.manager;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.usage.UsageReport;
import dev.ordinal.manager.usage.UsageReport.Measured;
import dev.ordinal.terminal.Table;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.NullNode;

/** Formats a report of usage. All forms have the same columns. */
record UsageText(UsageReport report, boolean isByDay) {
  private static final int DECIMALS = 6;

  private static final List<Column> COLUMNS =
      List.of(
          new Column("CPU h", "cpuHours", line -> line.hours().cpu()),
          new Column("GiB h", "memoryGibHours", line -> line.hours().memory()),
          new Column("GPU h", "gpuHours", line -> line.hours().gpu()),
          new Column(
              "mean wait s",
              "meanWaitSeconds",
              line -> line.waitSeconds() / Math.max(1, line.attempts())),
          new Column("max wait s", "maxWaitSeconds", UsageReport.Line::waitSecondsMax),
          new Column("lost CPU h", "lostCpuHours", line -> line.lostHours().cpu()),
          new Column("lost GiB h", "lostMemoryGibHours", line -> line.lostHours().memory()),
          new Column("lost GPU h", "lostGpuHours", line -> line.lostHours().gpu()),
          new Column("used CPU h", "usedCpuHours", measured("cpu", Measured::used)),
          new Column("of", "measuredCpuHours", measured("cpu", Measured::asked)),
          new Column("used GiB h", "usedMemoryGibHours", measured("memory", Measured::used)),
          new Column("of", "measuredMemoryGibHours", measured("memory", Measured::asked)),
          new Column("used GPU h", "usedGpuHours", measured("gpu", Measured::used)),
          new Column("of", "measuredGpuHours", measured("gpu", Measured::asked)));

  /** A value that is no number is unknown. */
  private record Column(String heading, String field, ToDoubleFunction<UsageReport.Line> value) {}

  private static ToDoubleFunction<UsageReport.Line> measured(
      String resource, ToDoubleFunction<Measured> hours) {
    return line ->
        Optional.ofNullable(line.measured().get(resource))
            .map(hours::applyAsDouble)
            .orElse(Double.NaN);
  }

  String table() {
    Table table = new Table(header(Column::heading).toArray(String[]::new));
    rows(2, "-").forEach(row -> table.row(row.toArray()));
    return "%s%nsince %s 00:00 UTC".formatted(table.text(), report.since());
  }

  String json() {
    return Times.SECONDS.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(objects());
  }

  List<?> objects() {
    List<String> fields = header(Column::field);
    return rows(DECIMALS, NullNode.getInstance())
        .map(row -> Maps.toMap(fields, field -> row.get(fields.indexOf(field))))
        .toList();
  }

  String csv() {
    return Stream.<List<?>>concat(Stream.of(header(Column::field)), rows(DECIMALS, ""))
        .map(row -> row.stream().map(UsageText::cell).collect(Collectors.joining(",")))
        .collect(Collectors.joining(System.lineSeparator()));
  }

  /** A spreadsheet would take a share such as {@code -A1} for a formula. */
  private static String cell(Object value) {
    String text = value.toString();
    return text.matches("(\\w[\\w.-]*)?") ? text : "\"'" + text.replace("\"", "\"\"") + "\"";
  }

  private List<String> header(Function<Column, String> name) {
    return Stream.concat(
            Stream.of("day", "share", "attempts").skip(isByDay ? 0 : 1), COLUMNS.stream().map(name))
        .toList();
  }

  private Stream<List<Object>> rows(int decimals, Object unknown) {
    return (isByDay ? report.days() : report.shares())
        .stream().map(line -> row(line, decimals, unknown));
  }

  private static List<Object> row(UsageReport.Line line, int decimals, Object unknown) {
    return Streams.<Object>concat(
            Stream.ofNullable(line.day()),
            Stream.of(line.share(), line.attempts()),
            COLUMNS.stream()
                .map(column -> column.value.applyAsDouble(line))
                .map(value ->
                    value.isNaN()
                        ? unknown
                        : BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP)))
        .toList();
  }
}
