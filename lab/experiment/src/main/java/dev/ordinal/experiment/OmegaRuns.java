package dev.ordinal.experiment;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.experiment.cell.CellRun;
import dev.ordinal.experiment.cell.ClassFigures;
import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Repeats what figures 5c, 6c, 8, 9, 12 and 14 of the Omega paper show, with known workloads. */
record OmegaRuns(Extent.Omega extent, Map<OmegaPoint, List<List<ClassFigures>>> runs) {
  /** The paper's defaults. */
  private static final ConflictPoint.Way USUAL =
      new ConflictPoint.Way(Detection.RESOURCE, CommitMode.INCREMENTAL, 1);

  private static final List<ConflictPoint.Way> WAYS =
      List.of(
          USUAL,
          new ConflictPoint.Way(Detection.RESOURCE, CommitMode.GANG, 1),
          new ConflictPoint.Way(Detection.NODE, CommitMode.INCREMENTAL, 1),
          new ConflictPoint.Way(Detection.NODE, CommitMode.GANG, 1));

  private static final String TEXT =
      "10,000 machines of 4 cores, 60 % of them taken for good. Every 10 s on average comes a batch"
          + " job of 100 tasks that run for 100 s, every 20 s a service of 10 tasks that run for"
          + " 500 s, as in the example of the paper's simulator. One scheduler has the services,"
          + " one or more share the batch jobs. Expected is what queueing theory gives schedulers"
          + " without conflicts. The paper's runs lasted days, these last in hours of virtual time:"
          + " ";

  /** The jobs of one team. */
  private enum Jobs {
    BATCH,
    SERVICE;

    <T> T of(List<T> teams) {
      return this == BATCH ? teams.getFirst() : teams.getLast();
    }
  }

  /**
   * A value for a plot: measured, and by theory. The latter is not a number if theory has no value.
   */
  private record Figure(ToDoubleFunction<ClassFigures> measured, ToDoubleFunction<Team> expected) {
    static final Figure WAIT =
        new Figure(figures -> figures.waited().mean(), QueueingTheory::meanWaitSeconds);
    static final Figure BUSYNESS =
        new Figure(ClassFigures::busyness, team -> Math.min(1, QueueingTheory.load(team)));
    static final Figure CONFLICTS = new Figure(ClassFigures::conflictFraction, _ -> Double.NaN);

    double expected(OmegaPoint point, Jobs jobs) {
      return expected.applyAsDouble(jobs.of(point.teams()));
    }
  }

  /** The points of one line. */
  private record Series(String label, Jobs jobs, List<OmegaPoint> points) {}

  static Chapter measure(Extent extent, Workers workers) throws InterruptedException {
    double hours = extent.omega().hours();
    OmegaRuns omega =
        new OmegaRuns(
            extent.omega(),
            workers.all(
                "omega",
                points(extent.omega()),
                extent.seeds(),
                (point, seed) -> CellRun.of(point.setup(hours), seed)));
    return new Chapter(
        "omega",
        "The Omega paper's own runs, shortened",
        TEXT + hours,
        omega.findings(),
        omega.plots(),
        omega.table());
  }

  private static List<OmegaPoint> points(Extent.Omega extent) {
    List<OmegaPoint> points = new ArrayList<>();
    WAYS.forEach(way -> points.addAll(slower(extent, way)));
    extent.batchSchedulers().forEach(count -> points.addAll(denser(extent, count)));
    return points;
  }

  /** The runs with growing decision times for services. */
  private static List<OmegaPoint> slower(Extent.Omega extent, ConflictPoint.Way way) {
    return extent.serviceSeconds().stream()
        .map(seconds -> new OmegaPoint(way, 1, 1, seconds))
        .toList();
  }

  /** The runs with growing rates of batch jobs. */
  private static List<OmegaPoint> denser(Extent.Omega extent, int batchSchedulers) {
    return extent.batchRates().stream()
        .map(rate -> new OmegaPoint(USUAL, batchSchedulers, rate, DecisionTime.OMEGA.jobSeconds()))
        .toList();
  }

  private double measured(OmegaPoint point, Jobs jobs, Figure figure) {
    return Mean.of(
            runs.getOrDefault(point, List.of()),
            teams -> figure.measured.applyAsDouble(jobs.of(teams)))
        .value();
  }

  private List<String> findings() {
    List<String> findings = new ArrayList<>();
    for (OmegaPoint point : slower(extent, USUAL)) {
      findings.add(
          String.format(
              "%s s for a service: batch jobs wait %.3f s and services %.2f s; %.3f conflicts for"
                  + " each service that is accepted whole",
              point.serviceSeconds(),
              measured(point, Jobs.BATCH, Figure.WAIT),
              measured(point, Jobs.SERVICE, Figure.WAIT),
              measured(point, Jobs.SERVICE, Figure.CONFLICTS)));
    }
    for (int schedulers : extent.batchSchedulers()) {
      OmegaPoint point = denser(extent, schedulers).getLast();
      findings.add(
          String.format(
              "%d times the batch jobs, %s: busy for %.1f %% of the time, %.3f conflicts for each"
                  + " job that is accepted whole",
              point.batchRate(),
              label(schedulers),
              100 * measured(point, Jobs.BATCH, Figure.BUSYNESS),
              measured(point, Jobs.BATCH, Figure.CONFLICTS)));
    }
    return findings;
  }

  private static String label(int schedulers) {
    return schedulers == 1 ? "1 scheduler" : schedulers + " schedulers";
  }

  private List<Plot> plots() {
    List<Series> kinds =
        List.of(
            new Series(Architecture.BATCH, Jobs.BATCH, slower(extent, USUAL)),
            new Series(Architecture.SERVICE, Jobs.SERVICE, slower(extent, USUAL)));
    List<Series> ways =
        WAYS.stream()
            .map(way -> new Series(way.toString(), Jobs.SERVICE, slower(extent, way)))
            .toList();
    List<Series> teams =
        extent.batchSchedulers().stream()
            .map(count -> new Series(label(count), Jobs.BATCH, denser(extent, count)))
            .toList();
    return List.of(
        bySlowness("Mean wait, seconds (figure 5c)", kinds, Figure.WAIT),
        bySlowness("Busyness (figure 6c)", kinds, Figure.BUSYNESS),
        bySlowness("Conflict fraction of services (figures 12, 14)", ways, Figure.CONFLICTS),
        bySlowness("Busyness with services (figures 12, 14)", ways, Figure.BUSYNESS),
        byRate("Mean wait of batch jobs, seconds (figure 8)", teams, Figure.WAIT),
        byRate("Busyness with batch jobs (figures 8, 9)", teams, Figure.BUSYNESS),
        byRate("Conflict fraction of batch jobs (figure 9)", teams, Figure.CONFLICTS));
  }

  private Plot bySlowness(String title, List<Series> all, Figure figure) {
    return new Plot(
        title,
        "seconds for a decision about a service",
        extent.serviceSeconds(),
        lines(all, figure));
  }

  private Plot byRate(String title, List<Series> all, Figure figure) {
    List<Double> rates = extent.batchRates().stream().map(Integer::doubleValue).toList();
    return new Plot(
        title, "rate of batch jobs, as a multiple of the usual", rates, lines(all, figure));
  }

  private List<Plot.Line> lines(List<Series> all, Figure figure) {
    List<Plot.Line> lines = new ArrayList<>();
    for (Series series : all) {
      lines.addAll(
          Plot.Line.compared(
              series.label(),
              series.points(),
              point -> measured(point, series.jobs(), figure),
              point -> figure.expected(point, series.jobs())));
    }
    return lines;
  }

  private ReportTable table() {
    ReportTable table = new ReportTable();
    for (OmegaPoint point : runs.keySet()) {
      for (Jobs jobs : Jobs.values()) {
        addRow(table, point, jobs);
      }
    }
    return table;
  }

  private void addRow(ReportTable table, OmegaPoint point, Jobs jobs) {
    List<ClassFigures> figures =
        runs.getOrDefault(point, List.of()).stream().map(teams -> jobs.of(teams)).toList();
    table
        .row()
        .cell("detection", point.way().detection())
        .cell("commit", point.way().commit())
        .cell("batch_schedulers", point.batchSchedulers())
        .cell("batch_rate", point.batchRate())
        .cell("service_s", point.serviceSeconds())
        .cell("jobs", jobs)
        .cell("wait_mean_s", measured(point, jobs, Figure.WAIT))
        .cell("expected_wait_s", Figure.WAIT.expected(point, jobs))
        .cell("busyness", measured(point, jobs, Figure.BUSYNESS))
        .cell("expected_busyness", Figure.BUSYNESS.expected(point, jobs))
        .cell("conflict_fraction", measured(point, jobs, Figure.CONFLICTS))
        .cell("wasted_share", Mean.of(figures, ClassFigures::wastedShare).value())
        .cell("abandoned", figures.stream().mapToLong(ClassFigures::abandoned).sum())
        .cell("placed_share", Mean.of(figures, ClassFigures::placedShare).value());
  }
}
