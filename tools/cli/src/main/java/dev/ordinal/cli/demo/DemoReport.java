package dev.ordinal.cli.demo;

import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerReport.Latency;
import dev.ordinal.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the demo prints at its end; its components are the fields of {@code --json}. */
record DemoReport(
    long placed,
    long unplaced,
    @Nullable Shortage shortage,
    long attempts,
    long conflicts,
    Map<String, Long> conflictsByKind,
    int leaderChanges,
    long lastOrderId,
    Map<String, String> digests,
    boolean verified,
    List<String> faults,
    double seconds,
    double setUpSeconds,
    double electionSeconds,
    double placingSeconds,
    Latency latency,
    List<Scheduler> schedulers,
    List<Replica> replicas,
    List<QosTally.Line> classes) {

  private static final int DIGEST_SHOWN = 12;
  private static final String BREAK = System.lineSeparator();
  private static final String SINCE_START =
      "(committed, slots, syncs and log: since the process started)";

  /** One scheduler. */
  record Scheduler(
      String name,
      long placed,
      long unplaced,
      long attempts,
      Map<String, Long> conflictsByKind,
      SchedulerReport.Transactions transactions,
      Latency latency,
      List<String> unplacedExamples) {
    static Scheduler of(SchedulerReport report) {
      return new Scheduler(
          report.scheduler(),
          report.placements().size(),
          report.unplaced().size(),
          report.attempts(),
          report.refusals(),
          report.transactions(),
          Latency.of(List.of(report), SchedulerReport::committingMicros),
          report.unplacedExamples());
    }
  }

  /** The final status of one replica. */
  record Replica(int node, String role, long order, ReplicaStatus.Figures figures) {
    static Replica of(ReplicaStatus status) {
      return new Replica(
          status.node(),
          status.role().name().toLowerCase(Locale.ROOT),
          status.current().value(),
          status.figures());
    }
  }

  /**
   * How long the demo took.
   *
   * @param seconds from the registration of the nodes until the schedulers have ended
   */
  record Times(double seconds, Timeline.Parts parts) {}

  /** What became of the tasks, by scheduler and by class. */
  record Work(
      List<SchedulerReport> members, List<QosTally.Line> classes, @Nullable Shortage shortage) {}

  static DemoReport of(
      Work work,
      Verification.Result verification,
      int leaderChanges,
      Times times,
      List<ReplicaStatus> statuses) {
    List<Scheduler> schedulers = work.members().stream().map(Scheduler::of).toList();
    Map<String, Long> byKind = new TreeMap<>();
    for (Scheduler scheduler : schedulers) {
      scheduler.conflictsByKind.forEach((kind, count) -> byKind.merge(kind, count, Long::sum));
    }
    return new DemoReport(
        schedulers.stream().mapToLong(Scheduler::placed).sum(),
        schedulers.stream().mapToLong(Scheduler::unplaced).sum(),
        work.shortage(),
        schedulers.stream().mapToLong(Scheduler::attempts).sum(),
        byKind.values().stream().mapToLong(Long::longValue).sum(),
        byKind,
        leaderChanges,
        verification.order().value(),
        verification.digests(),
        verification.verified(),
        verification.faults(),
        times.seconds(),
        times.parts().setUp(),
        times.parts().election(),
        times.parts().placing(),
        Latency.of(work.members(), SchedulerReport::committingMicros),
        schedulers,
        statuses.stream().map(Replica::of).toList(),
        work.classes());
  }

  /** What each scheduler and each replica did. */
  String details() {
    Table schedulerTable =
        new Table("SCHEDULER", "PLACED", "WAITING", "ATTEMPTS", "REFUSED", "P50 MS", "P99 MS");
    for (Scheduler one : schedulers) {
      schedulerTable.row(
          one.name,
          one.placed,
          one.unplaced,
          one.attempts,
          one.conflictsByKind.values().stream().mapToLong(Long::longValue).sum(),
          "%.2f".formatted(one.latency.p50()),
          "%.2f".formatted(one.latency.p99()));
    }
    Table replicaTable =
        new Table("NODE", "ROLE", "ORDER ID", "COMMITTED", "SLOTS", "SYNCS", "LOG MIB", "RSS MIB");
    for (Replica one : replicas) {
      replicaTable.row(
          one.node,
          one.role,
          one.order,
          one.figures.committed(),
          one.figures.batches(),
          one.figures.logSyncs(),
          one.figures.logBytes() >> 20,
          one.figures.residentBytes() >> 20);
    }
    List<String> lines =
        new ArrayList<>(List.of(schedulerTable.text(), "", replicaTable.text(), SINCE_START, ""));
    schedulers.stream()
        .flatMap(one -> one.unplacedExamples.stream())
        .limit(3)
        .forEach(example -> lines.add("waits  " + example));
    conflictsByKind.forEach(
        (kind, count) -> lines.add("refused  %,d of kind %s".formatted(count, kind)));
    lines.add("changes of the leader  " + leaderChanges);
    lines.add("digest at order ID %,d:".formatted(lastOrderId));
    digests.forEach((address, digest) ->
        lines.add("  %s  %s".formatted(address, digest.substring(0, DIGEST_SHOWN))));
    return String.join(BREAK, lines);
  }
}
