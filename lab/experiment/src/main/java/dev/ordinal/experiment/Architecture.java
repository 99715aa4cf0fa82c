package dev.ordinal.experiment;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.experiment.cell.Behaviour;
import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.JobClass;
import dev.ordinal.experiment.cell.Kind;
import dev.ordinal.experiment.cell.Machines;
import dev.ordinal.experiment.cell.Setup;
import dev.ordinal.experiment.cell.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The four architectures that the Omega paper compares. */
enum Architecture {
  /** One scheduler that needs the time of a service for every job. */
  SINGLE_PATH("monolithic, single path"),
  /** One scheduler that needs less time for batch jobs than for services. */
  MULTI_PATH("monolithic, multi path"),
  /** A scheduler for each kind of job. One at a time locks all free nodes. */
  OFFERS("two-level offers"),
  /** A scheduler for each kind of job. Both see the whole state. */
  SHARED_STATE("shared state");

  private static final Machines MACHINES = new Machines(1_000, 4, 0.6);
  private static final PlanShape SHAPE =
      new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, 100, 1);
  private static final double BATCH_JOB_SECONDS = 0.1;

  /** The names of the two kinds of jobs. */
  static final String BATCH = "batch";

  static final String SERVICE = "service";

  private final String words;

  Architecture(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }

  /**
   * Returns a run in which a decision about a service takes {@code serviceSeconds}, plus 5 ms for
   * each task.
   */
  Setup setup(double serviceSeconds, int jobs) {
    Behaviour behaviour = new Behaviour(DemoPolicy.RANDOM, SHAPE, isWithOffers());
    return new Setup(MACHINES, behaviour, teams(serviceSeconds), jobs);
  }

  List<Team> teams(double serviceSeconds) {
    return schedulers(serviceSeconds).stream()
        .map(kinds -> new Team(1, kinds.stream().map(Architecture::jobs).toList()))
        .toList();
  }

  private static JobClass jobs(Kind kind) {
    return kind.name().equals(BATCH)
        ? new JobClass(kind, 0.1, 10, 100)
        : new JobClass(kind, 0.05, 10, 500);
  }

  /** The kinds of jobs of each scheduler. */
  List<List<Kind>> schedulers(double serviceSeconds) {
    double batchSeconds = this == SINGLE_PATH ? serviceSeconds : BATCH_JOB_SECONDS;
    Kind batch = new Kind(BATCH, new DecisionTime(batchSeconds, 0.05));
    Kind service = new Kind(SERVICE, new DecisionTime(serviceSeconds, 0.005));
    return switch (this) {
      case SINGLE_PATH, MULTI_PATH -> List.of(List.of(batch, service));
      case OFFERS, SHARED_STATE -> List.of(List.of(batch), List.of(service));
    };
  }

  /** An architecture, and the decision time for a service. */
  record Point(Architecture architecture, double serviceSeconds) {
    static List<Point> all(List<Double> serviceSeconds) {
      return Stream.of(values())
          .flatMap(each -> serviceSeconds.stream().map(seconds -> new Point(each, seconds)))
          .toList();
    }
  }

  /** A line for each architecture over {@code serviceSeconds}, and those that are expected. */
  static Plot plot(
      String title,
      List<Double> serviceSeconds,
      Function<Point, Double> figure,
      List<Plot.Line> expected) {
    List<Plot.Line> lines = new ArrayList<>();
    for (Architecture each : values()) {
      lines.add(Plot.Line.measured(each, serviceSeconds, x -> figure.apply(new Point(each, x))));
    }
    lines.addAll(expected);
    return new Plot(title, "seconds for a decision about a service", serviceSeconds, lines);
  }

  boolean isWithOffers() {
    return this == OFFERS;
  }
}
