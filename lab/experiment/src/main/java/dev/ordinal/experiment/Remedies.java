package dev.ordinal.experiment;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.experiment.cell.Behaviour;
import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;

/** Finds out when slow decisions fail more often than they succeed, and what helps. */
record Remedies(Extent extent, Map<OmegaPoint, List<ClassFigures>> services) {
  private static final int BATCH_SCHEDULERS = 3;
  private static final int BATCH_RATE = 4;

  private static final String TEXT =
      "The machines and jobs of the paper's own runs, with four times the batch jobs, shared by"
          + " three schedulers. While the scheduler of services thinks, others use the room that it"
          + " sees. Three remedies: conflicts only if room runs short (detection by resource),"
          + " three nodes named for each task, and reserving room for a service after a refusal,"
          + " before thinking again.";

  private static final List<Remedy> ALL =
      List.of(
          new Remedy(Detection.NODE, 1, Behaviour.NEVER),
          new Remedy(Detection.NODE, 1, 1),
          new Remedy(Detection.RESOURCE, 1, Behaviour.NEVER),
          new Remedy(Detection.RESOURCE, 1, 1),
          new Remedy(Detection.RESOURCE, 3, Behaviour.NEVER));

  /** How schedulers behave; a service starts as a whole. */
  private record Remedy(Detection detection, int alternatives, int holdAfter) {
    OmegaPoint point(double serviceSeconds) {
      ConflictPoint.Way way = new ConflictPoint.Way(detection, CommitMode.GANG, alternatives);
      return new OmegaPoint(way, BATCH_SCHEDULERS, BATCH_RATE, serviceSeconds, holdAfter);
    }

    boolean holds() {
      return holdAfter != Behaviour.NEVER;
    }

    /** The description in plots: {@code node, gang, held after 1}. */
    @Override
    public String toString() {
      return point(1).way() + (holds() ? ", held after " + holdAfter : "");
    }
  }

  static Chapter measure(Extent extent, Workers workers) throws InterruptedException {
    List<OmegaPoint> points = new ArrayList<>();
    for (Remedy remedy : ALL) {
      extent.omega().serviceSeconds().forEach(seconds -> points.add(remedy.point(seconds)));
    }
    Remedies remedies =
        new Remedies(
            extent,
            workers.all(
                "remedies",
                points,
                extent.seeds(),
                (point, seed) -> CellRun.of(point.setup(extent.omega().hours()), seed).getLast()));
    return new Chapter(
        "remedies",
        "What helps a scheduler that is slow",
        TEXT,
        remedies.findings(),
        List.of(
            remedies.plot("Conflict fraction of services", ClassFigures::conflictFraction),
            remedies.plot("Share of wasted time", ClassFigures::wastedShare)),
        remedies.table());
  }

  private double measured(OmegaPoint point, ToDoubleFunction<ClassFigures> figure) {
    return Mean.of(services.getOrDefault(point, List.of()), figure).value();
  }

  private List<String> findings() {
    List<String> findings = new ArrayList<>();
    for (Remedy remedy : ALL) {
      OptionalDouble from =
          extent.omega().serviceSeconds().stream()
              .mapToDouble(Double::doubleValue)
              .filter(
                  seconds -> measured(remedy.point(seconds), ClassFigures::conflictFraction) > 1)
              .findFirst();
      findings.add(
          from.isPresent()
              ? "%s: more conflicts than successes from %s s for a service on"
                  .formatted(remedy, from.getAsDouble())
              : "%s: never more conflicts than successes".formatted(remedy));
    }
    return findings;
  }

  private Plot plot(String title, ToDoubleFunction<ClassFigures> figure) {
    List<Double> xs = extent.omega().serviceSeconds();
    List<Plot.Line> lines =
        ALL.stream()
            .map(remedy ->
                Plot.Line.measured(remedy, xs, seconds -> measured(remedy.point(seconds), figure)))
            .toList();
    return new Plot(title, "seconds for a decision about a service", xs, lines);
  }

  private ReportTable table() {
    ReportTable table = new ReportTable();
    for (Remedy remedy : ALL) {
      for (double seconds : extent.omega().serviceSeconds()) {
        OmegaPoint point = remedy.point(seconds);
        table
            .row()
            .cell("detection", remedy.detection())
            .cell("alternatives", remedy.alternatives())
            .cell("hold_after", remedy.holds() ? remedy.holdAfter() : "")
            .cell("service_s", seconds)
            .cell("conflict_fraction", measured(point, ClassFigures::conflictFraction))
            .cell("wasted_share", measured(point, ClassFigures::wastedShare))
            .cell("busyness", measured(point, ClassFigures::busyness))
            .cell(
                "abandoned",
                services.getOrDefault(point, List.of()).stream()
                    .mapToLong(ClassFigures::abandoned)
                    .sum())
            .cell("placed_share", measured(point, ClassFigures::placedShare));
      }
    }
    return table;
  }
}
