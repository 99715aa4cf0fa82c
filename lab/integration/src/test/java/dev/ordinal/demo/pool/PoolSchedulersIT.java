package dev.ordinal.demo.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.demo.run.SchedulerListener;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.Run;
import dev.ordinal.embedded.EmbeddedStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The demo's schedulers on the pools of a real store, whose replicas run in this process. */
@Tag("demo")
class PoolSchedulersIT {
  private static final SchedulerListener SILENT = new SchedulerListener() {};

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"FIRST_FIT, RESOURCE, 1", "BEST_FIT, NODE, 25", "FIRST_FIT, JOURNAL, 25"})
  void oneSchedulerPlacesWhatTheEnginePlansAndNeverConflicts(
      DemoPolicy policy, Detection detection, int batch) throws Exception {
    PlacementWorkload workload = section(50, 350);
    Run expected = Run.of(workload.cluster(), workload.tasks(), policy, 0);
    var shape = new PlanShape(detection, CommitMode.INCREMENTAL, batch, 3);

    SchedulerReport report = run(workload, settings(policy, shape, 1)).getFirst();

    assertThat(report.placements()).containsExactlyInAnyOrderElementsOf(expected.placements());
    assertThat(report.unplaced())
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(expected.unplaced().keySet());
    assertThat(report.conflicts()).isZero();
    assertThat(report.attempts()).isEqualTo(expected.placements().size());
  }

  /** All have loaded their copies before the first commit, and want the same nodes. */
  @ParameterizedTest
  @CsvSource({
    "RESOURCE, INCREMENTAL, 3, BOUND",
    "RESOURCE, GANG, 1, BOUND",
    "NODE, INCREMENTAL, 3, WRITE",
    "JOURNAL, GANG, 1, JOURNAL_MOVED",
  })
  void competingSchedulersConflictAndOverbookNothing(
      Detection detection, CommitMode commit, int alternatives, String kind) throws Exception {
    var shape = new PlanShape(detection, commit, 20, alternatives);

    List<SchedulerReport> reports = run(section(50, 350), settings(DemoPolicy.FIRST_FIT, shape, 4));

    assertThat(reports.stream().flatMap(report -> report.refusals().keySet().stream()))
        .isNotEmpty()
        .allMatch(refusal -> refusal.equalsIgnoreCase(kind));
  }

  @Test
  void emptyNodesAndRequestsArePlacedAndATaskThatFitsNowhereIsExplained() throws Exception {
    NodePool nodes =
        NodePool.of("n%d", List.of(new NodeShape(0, 0, 0, ""), new NodeShape(9, 9, 32, "T4")));
    List<PendingTask> tasks =
        List.of(
            new PendingTask("empty", new ResourceRequest(0, 0, 0, 0, List.of())),
            new PendingTask("big", new ResourceRequest(10, 1, 0, 0, List.of())),
            new PendingTask("all", new ResourceRequest(1, 1, 32, 1_000, List.of("T4"))));
    var shape = new PlanShape(Detection.RESOURCE, CommitMode.GANG, 3, 1);

    SchedulerReport report =
        run(new PlacementWorkload(nodes, tasks), settings(DemoPolicy.FIRST_FIT, shape, 1))
            .getFirst();

    assertThat(report.placements())
        .extracting(each -> each.node().position())
        .containsExactly(0, 1);
    assertThat(report.unplacedExamples()).singleElement().asString().contains("big: ", "CPU: 2");
    assertThat(report.transactions()).isEqualTo(new SchedulerReport.Transactions(1, 0, 0, 0, 0));
  }

  @Test
  void aLostAnswerPlacesNothingTwiceAndLosesNothing() throws Exception {
    PlacementWorkload workload = section(50, 350);
    var shape = new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, 3, 2);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 3);
        OrdinalClient impatient =
            OrdinalClient.builder(store.addresses()).commitTimeout(Duration.ofSeconds(3)).build();
        var schedulers =
            new PoolSchedulers(impatient, workload, settings(DemoPolicy.BEST_FIT, shape, 1))) {
      int _ = store.awaitLeader();
      schedulers.register();

      List<SchedulerReport> reports = schedulers.work(new Outage(store));

      assertThat(reports.getFirst().transactions().unknown()).isPositive();
      verify(impatient, workload, reports);
    }
  }

  /** Leaves the leader alone before a transaction, until the client has given up its answer. */
  private static final class Outage implements SchedulerListener {
    /** The first of the five transactions of the third round. */
    private static final int TRANSACTION = 11;

    private final EmbeddedStore store;
    private final List<Integer> stopped = new ArrayList<>();
    private int proposed;

    Outage(EmbeddedStore store) {
      this.store = store;
    }

    @Override
    public void onProposed(int tasks, long decidingNanos) {
      if (++proposed == TRANSACTION) {
        int leader = store.awaitLeader();
        IntStream.rangeClosed(1, 3).filter(node -> node != leader).forEach(stopped::add);
        stopped.forEach(store::stopReplica);
      }
    }

    @Override
    public void onAnswered(Outcome outcome, long latencyNanos) {
      if (!outcome.isCommitted()) {
        stopped.forEach(store::startReplica);
        stopped.clear();
      }
    }
  }

  @Test
  void theCheckFindsAMissingRowAndAnUnacknowledgedTask() throws Exception {
    PlacementWorkload workload = section(10, 10);
    List<SchedulerSettings> one = settings(DemoPolicy.RANDOM, PlanShape.single(), 1);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        var schedulers = new PoolSchedulers(client, workload, one)) {
      schedulers.register();
      List<Placement> placed = schedulers.work(SILENT).getFirst().placements();
      List<Row> rows = client.snapshot().scan(KeyRange.all()).toList();

      assertThat(schedulers.faults(rows, placed)).isEmpty();
      assertThat(schedulers.faults(rows, placed.subList(1, placed.size())))
          .singleElement()
          .asString()
          .contains("never acknowledged");
      for (Row lost : rows) {
        List<Row> rest = rows.stream().filter(row -> !row.equals(lost)).toList();
        assertThat(schedulers.faults(rest, placed)).as("without %s", lost.key()).isNotEmpty();
      }
      assertThatThrownBy(schedulers::register).hasMessageContaining("already has nodes");
    }
  }

  private List<SchedulerReport> run(PlacementWorkload workload, List<SchedulerSettings> settings)
      throws Exception {
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        var schedulers = new PoolSchedulers(client, workload, settings)) {
      schedulers.register();
      List<SchedulerReport> reports = schedulers.work(SILENT);
      verify(client, workload, reports);
      return reports;
    }
  }

  private static void verify(
      OrdinalClient client, PlacementWorkload workload, List<SchedulerReport> reports) {
    List<Placement> placed = reports.stream().flatMap(each -> each.placements().stream()).toList();
    long unplaced = reports.stream().mapToLong(each -> each.unplaced().size()).sum();
    List<Row> rows = client.snapshot().scan(KeyRange.all()).toList();
    assertThat(placed.size() + unplaced).isEqualTo(workload.tasks().size());
    assertThat(PoolCheck.faults(workload, rows, placed)).isEmpty();
  }

  private static List<SchedulerSettings> settings(DemoPolicy policy, PlanShape shape, int count) {
    return IntStream.range(0, count)
        .mapToObj(index -> new SchedulerSettings("s" + index, policy, shape, index))
        .toList();
  }

  /** The first nodes and tasks of the built-in workload. */
  private static PlacementWorkload section(int nodes, int tasks) {
    PlacementWorkload all = BuiltInWorkload.load();
    return new PlacementWorkload(
        new NodePool(all.cluster().nodes().subList(0, nodes)), all.tasks().subList(0, tasks));
  }
}
