package dev.ordinal.chaos.ageing;

import dev.ordinal.simulation.trace.PlotPage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Shows an ageing run in the terminal, and as an HTML page without other files. */
final class AgeingReport {
  private static final String ROW = "  %-14s %-32s %12s %12s  %s";

  private AgeingReport() {}

  /** Says how the time of {@code life} is compressed. */
  static String title(Life life) {
    return "%s store: %d days in %d steps; a step is %d minutes, one client and one flush"
        .formatted(life.name(), life.span().toDays(), life.steps(), life.step().toMinutes());
  }

  static void print(AgeingResult result, PrintWriter out) {
    String orders = result.orders() + " order IDs";
    out.println(ROW.formatted("", orders, "2nd quarter", "4th quarter", "").stripTrailing());
    for (Curve curve : result.curves()) {
      Gauge gauge = curve.gauge();
      out.println(
          ROW.formatted(
              gauge.label,
              curve.bars(),
              gauge.format(curve.early()),
              gauge.format(curve.late()),
              curve.levelsOff() ? "level" : "GROWS"));
    }
  }

  /** {@code command} repeats the run. */
  static void write(Path page, String command, List<AgeingResult> results, List<String> findings)
      throws IOException {
    List<Map<String, Object>> lives = results.stream().map(AgeingReport::life).toList();
    PlotPage.write(
        page,
        "/dev/ordinal/chaos/ageing/ageing.html",
        Map.of("command", command, "findings", findings, "lives", lives));
  }

  private static Map<String, Object> life(AgeingResult result) {
    Life life = result.life();
    return Map.of(
        "title", title(life),
        "days", life.span().toDays(),
        "orders", result.orders(),
        "curves", result.curves().stream().map(curve -> curve(life, curve)).toList());
  }

  private static Map<String, Object> curve(Life life, Curve curve) {
    return Map.of(
        "label", curve.gauge().label,
        "unit", curve.gauge().unit,
        "level", curve.levelsOff(),
        "allowed", curve.allowed(),
        "days", curve.points().stream().map(point -> life.dayAfter(point.period())).toList(),
        "values", curve.points().stream().map(Curve.Point::value).toList());
  }
}
