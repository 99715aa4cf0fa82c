package dev.ordinal.experiment;

import dev.ordinal.experiment.Architecture.Point;
import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import dev.ordinal.experiment.cell.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Measures how long jobs wait when decisions about services are slow, for each architecture. */
record Architectures(Map<Point, List<List<ClassFigures>>> runs) {
  private static final List<Double> SERVICE_SECONDS = List.of(0.1, 1.0, 5.0, 10.0, 15.0);

  /** Waits near the limit vary much from seed to seed; the runs are short. */
  private static final int SEEDS_FOR_ONE = 4;

  private static final String TEXT =
      "The same jobs for four architectures: every 10 s a batch job, with a decision time of 0.6 s"
          + " on average, and every 20 s a service, with growing decision times. Dashed lines are"
          + " the waits of queueing theory without conflicts. They end where more jobs arrive than"
          + " can be decided.";

  static Chapter measure(Extent extent, Workers workers) throws InterruptedException {
    Architectures architectures =
        new Architectures(
            workers.all(
                "architectures",
                Point.all(SERVICE_SECONDS),
                extent.seeds() * SEEDS_FOR_ONE,
                (point, seed) ->
                    CellRun.of(
                        point.architecture().setup(point.serviceSeconds(), extent.waitJobs()),
                        seed)));
    return new Chapter(
        "architectures",
        "One scheduler, offers, or shared state",
        TEXT,
        architectures.findings(),
        List.of(
            architectures.plot(
                "Mean wait of batch jobs, seconds", Architectures::waited, expectedWaits()),
            architectures.plot(
                "Mean time until a batch job is placed, seconds",
                figures -> figures.placedAfter().mean(),
                List.of())),
        architectures.table());
  }

  private static double waited(ClassFigures figures) {
    return figures.waited().mean();
  }

  /** The figures of batch jobs, the first class of every architecture. */
  private Mean batch(Point point, ToDoubleFunction<ClassFigures> figure) {
    return Mean.of(
        runs.getOrDefault(point, List.of()), classes -> figure.applyAsDouble(classes.getFirst()));
  }

  private List<String> findings() {
    List<String> findings = new ArrayList<>();
    for (Architecture architecture : Architecture.values()) {
      Point point = new Point(architecture, 10);
      findings.add(
          "%s, 10 s for each service: a batch job waits %.2f s and is placed after %.2f s"
              .formatted(
                  architecture,
                  batch(point, Architectures::waited).value(),
                  batch(point, figures -> figures.placedAfter().mean()).value()));
    }
    return findings;
  }

  /** Queueing theory does not cover offers. */
  private static List<Plot.Line> expectedWaits() {
    List<Plot.Line> lines = new ArrayList<>();
    for (Architecture architecture : Architecture.values()) {
      if (!architecture.isWithOffers()) {
        List<Double> waits =
            SERVICE_SECONDS.stream()
                .map(seconds ->
                    QueueingTheory.meanWaitSeconds(architecture.teams(seconds).getFirst()))
                .toList();
        lines.add(new Plot.Line(architecture.toString(), waits, true));
      }
    }
    return lines;
  }

  private Plot plot(String title, ToDoubleFunction<ClassFigures> figure, List<Plot.Line> expected) {
    return Architecture.plot(title, SERVICE_SECONDS, each -> batch(each, figure).value(), expected);
  }

  private ReportTable table() {
    ReportTable table = new ReportTable();
    runs.forEach((point, seeds) -> {
      int index = 0;
      for (Team team : point.architecture().teams(point.serviceSeconds())) {
        for (int i = 0; i < team.classes().size(); i++) {
          int at = index++;
          addRow(table, point, team, seeds.stream().map(classes -> classes.get(at)).toList());
        }
      }
    });
    return table;
  }

  private static void addRow(
      ReportTable table, Point point, Team team, List<ClassFigures> figures) {
    Mean wait = Mean.of(figures, Architectures::waited);
    boolean isQueue = !point.architecture().isWithOffers();
    table
        .row()
        .cell("architecture", point.architecture())
        .cell("service_s", point.serviceSeconds())
        .cell("jobs", figures.getFirst().name())
        .cell("wait_mean_s", wait.value())
        .cell("deviation", wait.deviation())
        .cell("expected_wait_s", isQueue ? QueueingTheory.meanWaitSeconds(team) : Double.NaN)
        .cell("wait_p99_s", Mean.of(figures, each -> each.waited().p99()).value())
        .cell("placed_after_mean_s", Mean.of(figures, each -> each.placedAfter().mean()).value())
        .cell("busyness", Mean.of(figures, ClassFigures::busyness).value())
        .cell("conflict_fraction", Mean.of(figures, ClassFigures::conflictFraction).value())
        .cell("abandoned", figures.stream().mapToLong(ClassFigures::abandoned).sum())
        .cell("placed_share", Mean.of(figures, ClassFigures::placedShare).value());
  }
}
