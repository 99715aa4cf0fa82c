package dev.ordinal.experiment;

import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.experiment.cell.Arrival;
import dev.ordinal.experiment.cell.Behaviour;
import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.Discipline;
import dev.ordinal.experiment.cell.Kind;
import dev.ordinal.experiment.cell.Recording;
import dev.ordinal.experiment.cell.Seconds;
import dev.ordinal.experiment.cell.TraceReplay;
import dev.ordinal.experiment.placement.PlacementPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures how long the tasks of the openb trace wait for room, and compares that with an
 * independent program.
 */
final class ReplayQueues {
  private static final String TEXT =
      "The tasks of the openb trace come to every fourth of its nodes, a thousand or two thousand"
          + " times as dense as they did, and run as long as they did. One scheduler, for which"
          + " deciding takes no time, keeps their order strictly, or lets others pass those that"
          + " fit nowhere (backfill). The reference comes from an independent program with the same"
          + " rules in integers, so that every figure must be equal.";

  /** All tasks are of one kind here. */
  private static final Kind TASK = new Kind("task", new DecisionTime(0, 0));

  /** A row of the reference, with its parameters. */
  private record Point(CsvRow reference, Recording recording) {
    static Point of(Openb openb, CsvRow reference) throws IOException {
      Recording trace =
          openb.recording(
              reference.text("nodes"),
              reference.text("pods"),
              Integer.parseInt(reference.text("compress")));
      List<Arrival> alike =
          trace.arrivals().stream().map(arrival -> arrival.as(TASK.name())).toList();
      return new Point(reference, new Recording(trace.cluster(), alike));
    }

    Seconds replay() {
      PlacementPolicy policy = PlacementPolicy.named(reference.text("policy"));
      Behaviour behaviour = new Behaviour(policy, PlanShape.single(), discipline(), false);
      return TraceReplay.of(recording, behaviour, List.of(List.of(TASK)))
          .kind(TASK.name())
          .placedAfter();
    }

    Discipline discipline() {
      return reference.text("queue").equals("strict") ? Discipline.STRICT : Discipline.BACKFILL;
    }

    boolean expects(Seconds waits) {
      return number("placed") == waits.jobs()
          && number("waited") == waits.delayed()
          && number("wait_p50") == waits.p50()
          && number("wait_p99") == waits.p99()
          && number("wait_max") == waits.max();
    }

    long number(String column) {
      return Long.parseLong(reference.text(column));
    }

    @Override
    public String toString() {
      return "%s, %s times as dense, %s"
          .formatted(
              reference.text("policy"),
              reference.text("compress"),
              discipline().name().toLowerCase(Locale.ROOT));
    }
  }

  private ReplayQueues() {}

  static Chapter measure(Openb openb, Workers workers) throws IOException, InterruptedException {
    List<Point> points = new ArrayList<>();
    for (CsvRow reference : openb.replayed()) {
      points.add(Point.of(openb, reference));
    }
    Map<Point, List<Seconds>> runs = workers.all("replay", points, 1, (point, _) -> point.replay());
    List<String> findings = new ArrayList<>();
    long equal =
        runs.entrySet().stream()
            .filter(run -> run.getKey().expects(run.getValue().getFirst()))
            .count();
    findings.add("%d of %d rows equal the reference in every figure".formatted(equal, runs.size()));
    runs.forEach((point, waits) -> findings.add(finding(point, waits.getFirst())));
    return new Chapter(
        "replay-queues",
        "The openb trace replayed: waits for room, in strict order or with backfill",
        TEXT,
        findings,
        List.of(),
        table(runs));
  }

  private static String finding(Point point, Seconds waits) {
    return String.format(
        Locale.ROOT,
        "%s: %,d of %,d tasks wait; 99 %% of all tasks wait at most %,.0f s",
        point,
        waits.delayed(),
        waits.jobs(),
        waits.p99());
  }

  private static ReportTable table(Map<Point, List<Seconds>> runs) {
    ReportTable table = new ReportTable();
    runs.forEach((point, seeds) -> {
      Seconds waits = seeds.getFirst();
      table
          .row()
          .cell("policy", point.reference().text("policy"))
          .cell("denser", point.reference().text("compress"))
          .cell("queue", point.discipline())
          .cell("placed", waits.jobs())
          .cell("waited", waits.delayed())
          .cell("wait_p50_s", waits.p50())
          .cell("wait_p99_s", waits.p99())
          .cell("wait_max_s", waits.max())
          .cell("reference_waited", point.number("waited"))
          .cell("reference_p50_s", point.number("wait_p50"))
          .cell("reference_p99_s", point.number("wait_p99"))
          .cell("reference_max_s", point.number("wait_max"))
          .cell("equal", point.expects(waits) ? "yes" : "no");
    });
    return table;
  }
}
