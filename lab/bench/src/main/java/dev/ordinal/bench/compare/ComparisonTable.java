package dev.ordinal.bench.compare;

import dev.ordinal.bench.placement.PlacementTally.Contention;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.RunningSystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A report as text for people. */
final class ComparisonTable {
  private static final String SERVERS = "CPU µS/OPERATION: SERVERS";

  private ComparisonTable() {}

  static String of(ComparisonReport report) {
    List<String> lines = new ArrayList<>();
    report.systems().forEach((name, version) -> lines.add(name + " " + version));
    lines.add(conditions(report.conditions()));
    lines.add("");
    String layout = layout(report);
    lines.add(
        layout.formatted(
            "ROW",
            "SYSTEM",
            "CONNECTIONS",
            "OPERATIONS/S",
            "P50 MS",
            "P99 MS",
            SERVERS,
            "CLIENT CPU",
            "BYTES/OP",
            "RSS MIB",
            "LARGEST",
            report.ratios().isEmpty() ? "" : "RATIO TO THE BETTER"));
    String last = "";
    for (RowResult result : report.results()) {
      lines.add(line(layout, result, !result.label().equals(last), ratio(report, result)));
      last = result.label();
    }
    lines.add("");
    lines.addAll(contention(report));
    report.endings().forEach((system, ending) -> lines.addAll(ending(system, ending)));
    lines.addAll(report.notes());
    report.results().forEach(result -> lines.addAll(failures(result)));
    return lines.stream()
        .map(String::stripTrailing)
        .collect(Collectors.joining(System.lineSeparator()))
        .strip();
  }

  /** A second table, for the rows of schedulers. */
  private static List<String> contention(ComparisonReport report) {
    String layout = names(report) + "  %5s  %9s  %9s  %11s  %s";
    List<String> lines = new ArrayList<>();
    for (RowResult result : report.results()) {
      Contention shares = result.contention();
      if (shares != null) {
        lines.add(
            layout.formatted(
                result.label(),
                result.system(),
                result.load().batch(),
                figure(100 * shares.refused()),
                figure(100 * shares.skipped()),
                figure(100 * shares.allocation()),
                variant(result.load().variant())));
      }
    }
    if (!lines.isEmpty()) {
      lines.addFirst(
          layout.formatted(
              "ROW", "SYSTEM", "BATCH", "REFUSED %", "SKIPPED %", "ALLOCATED %", "VARIANT"));
      lines.add("");
    }
    return lines;
  }

  static String variant(Map<String, String> variant) {
    return variant.entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }

  /** The layout of the columns for the row and the system. */
  private static String names(ComparisonReport report) {
    return "%%-%ds  %%-%ds"
        .formatted(
            width(report, RowResult::label, "ROW"), width(report, RowResult::system, "SYSTEM"));
  }

  private static int width(ComparisonReport report, Function<RowResult, String> cell, String head) {
    return report.results().stream()
        .map(cell)
        .mapToInt(String::length)
        .reduce(head.length(), Math::max);
  }

  private static String conditions(ComparisonReport.Conditions on) {
    return "replicas: %d; processors: %d; %,d keys, values of %,d bytes; "
            .formatted(on.replicas(), on.processors(), on.keys(), on.valueBytes())
        + (on.priorCommits() > 0 ? "%,d prior commits; ".formatted(on.priorCommits()) : "")
        + (on.memory() == null ? "" : "memory of Ordinal: %s; ".formatted(on.memory()))
        + (on.roundTripMillis() > 0
            ? "round trip between replicas: %d ms; ".formatted(on.roundTripMillis())
            : "")
        + "warm-up: %d s; windows: %d, %d s each"
            .formatted(on.warmUpSeconds(), on.windows(), on.seconds());
  }

  private static List<String> ending(String system, ComparisonReport.Ending ending) {
    String memory =
        "%s: a replica had at most %,d MiB resident"
            .formatted(system, ending.residentBytesMax() >> 20);
    RunningSystem.Findings found = ending.findings();
    return found == null
        ? List.of(memory)
        : List.of(
            memory,
            "%s: applying waited at most %,d ms for a save or checkpoint"
                .formatted(system, found.applyWaitMillis()),
            "%s: a replica, killed after the last row, had all commits again in %.1f s"
                .formatted(system, found.restartSeconds()));
  }

  /** The column of the servers grows with their number. */
  private static String layout(ComparisonReport report) {
    int width = width(report, result -> servers(result.costs()), SERVERS);
    return names(report) + "  %11s  %13s  %12s  %12s  %-" + width + "s  %10s  %8s  %7s  %7s  %s";
  }

  private static String servers(RowResult.Costs costs) {
    return costs.serverCpuMicros().stream()
        .map(ComparisonTable::figure)
        .collect(Collectors.joining(" + ", figure(costs.allServersCpuMicros()) + " = ", ""));
  }

  private static String line(String layout, RowResult result, boolean first, String ratio) {
    List<Object> cells = new ArrayList<>(List.of(first ? result.label() : "", result.system()));
    cells.add(result.load().connections());
    List<String> figures = figures(result);
    cells.addAll(result.rate().max() > 0 ? figures : Collections.nCopies(figures.size(), "–"));
    cells.add(result.failures().isEmpty() ? ratio : "FAILED, see below");
    return layout.formatted(cells.toArray());
  }

  private static List<String> figures(RowResult result) {
    RowResult.Costs costs = result.costs();
    DoubleSummaryStatistics resident =
        costs.residentBytes().stream().mapToDouble(bytes -> bytes / (1 << 20)).summaryStatistics();
    return List.of(
        spread(result.rate()),
        spread(result.p50()),
        spread(result.p99()),
        servers(costs),
        figure(costs.clientCpuMicros()),
        "%,.0f".formatted(costs.writtenBytes()),
        "%,.0f".formatted(resident.getSum()),
        "%,.0f".formatted(resident.getMax()));
  }

  private static String ratio(ComparisonReport report, RowResult result) {
    return report.ratios().stream()
        .filter(ratio -> ratio.row() == result.row() && ratio.system().equals(result.system()))
        .filter(ratio -> ratio.ownNodes() == result.load().ownNodes())
        .map(ratio ->
            "%.2f × the %s of %s".formatted(ratio.ratio(), ratio.figure(), ratio.other())
                + (ratio.figure() == BenchRow.Figure.LATENCY ? " (less is better)" : ""))
        .collect(Collectors.joining("; "));
  }

  private static List<String> failures(RowResult result) {
    return result.failures().entrySet().stream()
        .map(failure ->
            "FAILED in %s, %s, %s: %s"
                .formatted(
                    result.label(), result.system(), times(failure.getValue()), failure.getKey()))
        .toList();
  }

  private static String times(long count) {
    return count == 1 ? "once" : "%,d times".formatted(count);
  }

  /** A spread is shown only if windows differ: "± 0%" of one window would look steady. */
  private static String spread(Spread spread) {
    return spread.min() < spread.max()
        ? "%s ±%2d%%".formatted(figure(spread.median()), spread.percent())
        : figure(spread.median());
  }

  /** With three digits that count. */
  static String figure(double value) {
    if (value >= 100) {
      return "%,.0f".formatted(value);
    }
    return (value >= 10 ? "%.1f" : "%.2f").formatted(value);
  }
}
