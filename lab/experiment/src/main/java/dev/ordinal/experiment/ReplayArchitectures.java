package dev.ordinal.experiment;

import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.experiment.Architecture.Point;
import dev.ordinal.experiment.cell.Behaviour;
import dev.ordinal.experiment.cell.ClassFigures;
import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.Discipline;
import dev.ordinal.experiment.cell.Kind;
import dev.ordinal.experiment.cell.Recording;
import dev.ordinal.experiment.cell.Replayed;
import dev.ordinal.experiment.cell.TraceReplay;
import dev.ordinal.experiment.placement.PlacementPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Replays the batch jobs and services of the openb trace with each architecture. */
record ReplayArchitectures(Replayed timeless, Map<Point, List<Replayed>> runs) {
  private static final int DENSER = 1_000;

  /** Above 0.7 s, one scheduler cannot keep up with the services. */
  private static final List<Double> SERVICE_SECONDS = List.of(0.125, 0.25, 0.5, 1.0, 2.0);

  private static final double NOMINAL = 0.5;

  private static final String TEXT =
      "The tasks of the openb trace come to every fourth of its nodes a thousand times as dense as"
          + " they did, on average 1.0 batch jobs and 1.4 services a second, and run as long as"
          + " they did. All schedulers take the first node that fits and let others pass what fits"
          + " nowhere. Dashed lines show the wait for room alone: with one scheduler whose"
          + " decisions take no time.";

  static Chapter measure(Openb openb, Workers workers) throws IOException, InterruptedException {
    Recording trace = openb.recording(Openb.FEW_NODES, Openb.TASKS, DENSER);
    List<Point> points = Point.all(SERVICE_SECONDS);
    DecisionTime none = new DecisionTime(0, 0);
    List<Kind> kinds =
        List.of(new Kind(Architecture.BATCH, none), new Kind(Architecture.SERVICE, none));
    ReplayArchitectures measured =
        new ReplayArchitectures(
            replay(trace, false, List.of(kinds)),
            workers.all("replay by architecture", points, 1, (point, _) -> replay(trace, point)));
    return new Chapter(
        "replay-architectures",
        "The openb trace replayed: one scheduler, offers, or shared state",
        TEXT,
        measured.findings(),
        List.of(measured.plot(Architecture.BATCH), measured.plot(Architecture.SERVICE)),
        measured.table());
  }

  private static Replayed replay(Recording trace, Point point) {
    Architecture architecture = point.architecture();
    return replay(
        trace, architecture.isWithOffers(), architecture.schedulers(point.serviceSeconds()));
  }

  private static Replayed replay(Recording trace, boolean offers, List<List<Kind>> schedulers) {
    Behaviour behaviour =
        new Behaviour(
            new PlacementPolicy.FirstFit(), PlanShape.single(), Discipline.BACKFILL, offers);
    return TraceReplay.of(trace, behaviour, schedulers);
  }

  private Replayed run(Point point) {
    return Objects.requireNonNull(runs.get(point), point::toString).getFirst();
  }

  private static double placedAfter(Replayed run, String kind) {
    return run.kind(kind).placedAfter().mean();
  }

  private List<String> findings() {
    List<String> findings = new ArrayList<>();
    findings.add("decisions take no time: " + finding(timeless));
    for (Architecture architecture : Architecture.values()) {
      findings.add(
          "%s, %s s for a service: %s"
              .formatted(architecture, NOMINAL, finding(run(new Point(architecture, NOMINAL)))));
    }
    return findings;
  }

  private static String finding(Replayed run) {
    return String.format(
        "a batch job is placed after %,.0f s and a service after %,.0f s on average, the last task"
            + " after %,.0f s; %.1f %% of the GPUs are allocated",
        placedAfter(run, Architecture.BATCH),
        placedAfter(run, Architecture.SERVICE),
        run.placedSeconds(),
        100 * run.gpuShare());
  }

  private Plot plot(String kind) {
    List<Double> room = Collections.nCopies(SERVICE_SECONDS.size(), placedAfter(timeless, kind));
    return Architecture.plot(
        "Mean time until a task is placed, seconds: " + kind,
        SERVICE_SECONDS,
        point -> placedAfter(run(point), kind),
        List.of(new Plot.Line("room alone", room, true)));
  }

  private ReportTable table() {
    ReportTable table = new ReportTable();
    addRows(table, "no time", 0, timeless);
    runs.forEach((point, seeds) ->
        addRows(table, point.architecture().toString(), point.serviceSeconds(), seeds.getFirst()));
    return table;
  }

  private static void addRows(
      ReportTable table, String architecture, double serviceSeconds, Replayed run) {
    for (ClassFigures figures : run.kinds()) {
      table
          .row()
          .cell("architecture", architecture)
          .cell("service_s", serviceSeconds)
          .cell("jobs", figures.name())
          .cell("placed_after_mean_s", figures.placedAfter().mean())
          .cell("placed_after_p50_s", figures.placedAfter().p50())
          .cell("placed_after_p99_s", figures.placedAfter().p99())
          .cell("busyness", figures.busyness())
          .cell("conflict_fraction", figures.conflictFraction())
          .cell("abandoned", figures.abandoned())
          .cell("gpu_share", run.gpuShare())
          .cell("all_placed_s", run.placedSeconds());
    }
  }
}
