package dev.ordinal.experiment;

import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures conflicts between schedulers, by their number and behaviour. */
record Conflicts(Extent extent, ConflictModel model, Map<ConflictPoint, List<ClassFigures>> runs) {
  private static final String TEXT =
      "Schedulers share 1,000 machines of 16 cores, of which 80 % are taken. Jobs have 10 tasks on"
          + " average. Without conflicts, schedulers would be busy half of the time. The conflict"
          + " fraction is that of the Omega paper: the number of transactions with a refusal,"
          + " divided by the number accepted whole.";

  /** Also returns the results of the same runs about {@link Starvation}. */
  static List<Chapter> measure(Extent extent, Workers workers)
      throws IOException, InterruptedException {
    Map<ConflictPoint, List<ClassFigures>> runs =
        workers.all(
            "conflicts",
            points(extent),
            extent.seeds(),
            (point, seed) -> CellRun.of(point.setup(extent.conflictJobs()), seed).getFirst());
    Conflicts conflicts = new Conflicts(extent, ConflictModel.load(), runs);
    Chapter chapter =
        new Chapter(
            "conflicts",
            "Conflicts, by detection, commit, choice and number of schedulers",
            TEXT,
            conflicts.findings(),
            conflicts.plots(),
            conflicts.table());
    return List.of(chapter, new Starvation(extent, runs).chapter());
  }

  private static List<ConflictPoint> points(Extent extent) {
    List<ConflictPoint> points = new ArrayList<>();
    for (String policy : extent.policies()) {
      for (ConflictPoint.Way way : ConflictPoint.Way.ALL) {
        for (int schedulers : extent.schedulers()) {
          points.add(new ConflictPoint(policy, way, schedulers));
        }
      }
    }
    return points;
  }

  private Mean conflictFraction(ConflictPoint point) {
    return Mean.of(runs.getOrDefault(point, List.of()), ClassFigures::conflictFraction);
  }

  private double expected(ConflictPoint point) {
    return model.expected(point).map(ConflictModel.Expected::conflictFraction).orElse(Double.NaN);
  }

  private List<String> findings() {
    int compared = 0;
    int admitted = 0;
    for (ConflictPoint point : runs.keySet()) {
      Optional<ConflictModel.Expected> expected = model.expected(point);
      if (expected.isPresent()) {
        compared++;
        admitted += expected.get().admits(conflictFraction(point).value()) ? 1 : 0;
      }
    }
    List<String> findings = new ArrayList<>();
    findings.add(
        "%d of %d points agree with the model: within a fifth, or within 0.02"
            .formatted(admitted, compared));
    int most = extent.schedulers().getLast();
    for (String policy : extent.policies()) {
      StringBuilder line = new StringBuilder("%s, %d schedulers:".formatted(policy, most));
      for (ConflictPoint.Way way : ConflictPoint.Way.ALL) {
        double value = conflictFraction(new ConflictPoint(policy, way, most)).value();
        line.append(" %.2f (%s);".formatted(value, way));
      }
      findings.add(line.substring(0, line.length() - 1));
    }
    return findings;
  }

  private List<Plot> plots() {
    List<Plot> plots = new ArrayList<>();
    List<Double> xs = extent.schedulers().stream().map(Integer::doubleValue).toList();
    for (String policy : extent.policies()) {
      List<Plot.Line> lines = new ArrayList<>();
      for (ConflictPoint.Way way : ConflictPoint.Way.ALL) {
        List<ConflictPoint> points =
            extent.schedulers().stream()
                .map(count -> new ConflictPoint(policy, way, count))
                .toList();
        lines.addAll(
            Plot.Line.compared(
                way, points, each -> conflictFraction(each).value(), this::expected));
      }
      plots.add(new Plot("Conflict fraction, " + policy, "schedulers", xs, lines));
    }
    return plots;
  }

  private ReportTable table() {
    ReportTable table = new ReportTable();
    runs.forEach((point, figures) -> {
      Mean fraction = conflictFraction(point);
      Optional<ConflictModel.Expected> expected = model.expected(point);
      point
          .row(table)
          .cell("conflict_fraction", fraction.value())
          .cell("deviation", fraction.deviation())
          .cell("placed_share", Mean.of(figures, ClassFigures::placedShare).value())
          .cell("busyness", Mean.of(figures, ClassFigures::busyness).value())
          .cell("wasted_share", Mean.of(figures, ClassFigures::wastedShare).value())
          .cell("wait_mean_s", Mean.of(figures, figure -> figure.waited().mean()).value())
          .cell("model_conflict_fraction", expected(point))
          .cell(
              "model_placed_share",
              expected.map(ConflictModel.Expected::placedShare).orElse(Double.NaN))
          .cell(
              "as_expected",
              expected.map(each -> each.admits(fraction.value()) ? "yes" : "no").orElse(""));
    });
    return table;
  }
}
