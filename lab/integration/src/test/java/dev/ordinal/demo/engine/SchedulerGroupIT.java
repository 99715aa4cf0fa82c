package dev.ordinal.demo.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.Node;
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
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.stored.StoreCheck;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.Run;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.Auditor;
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
import org.junit.jupiter.params.provider.EnumSource;

/** Schedulers on a real store: its replicas run in this process and are reached on loopback. */
@Tag("demo")
class SchedulerGroupIT {
  private static final SchedulerListener SILENT = new SchedulerListener() {};
  private static final NodePool ONE_NODE =
      new NodePool(List.of(new Node(0, "n", new NodeShape(10, 10, 0, ""))));

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(Detection.class)
  void oneSchedulerAlonePlacesWhatItsPolicyPlacesAndNeverConflicts(Detection detection)
      throws Exception {
    PlacementWorkload workload = section(50, 350);
    Run expected = Run.of(workload.cluster(), workload.tasks(), DemoPolicy.FIRST_FIT, 0);
    assertThat(expected.unplaced()).isNotEmpty();
    var shape = new PlanShape(detection, CommitMode.INCREMENTAL, 1, 3);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      SchedulerReport report = runAll(workload, client, DemoPolicy.FIRST_FIT, shape, 1).getFirst();
      assertThat(report.placements()).containsExactlyInAnyOrderElementsOf(expected.placements());
      assertThat(report.conflicts()).isZero();
      assertThat(report.attempts()).isEqualTo(expected.placements().size());
      assertThat(report.unplaced()).containsExactlyElementsOf(expected.unplaced().keySet());
      verify(client, workload, List.of(report));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RESOURCE, INCREMENTAL, 10, 3",
    "RESOURCE, GANG, 10, 1",
    "NODE, INCREMENTAL, 10, 1",
    "JOURNAL, GANG, 10, 1",
  })
  void competingSchedulersPlaceEachTaskAtMostOnceAndOvercommitNothing(
      Detection detection, CommitMode commit, int batch, int alternatives) throws Exception {
    PlacementWorkload workload = section(50, 240);
    var shape = new PlanShape(detection, commit, batch, alternatives);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      List<SchedulerReport> reports = runAll(workload, client, DemoPolicy.FULLEST_OF_8, shape, 4);
      assertThat(count(reports)).isEqualTo(240);
      verify(client, workload, reports);
    }
  }

  @Test
  void aLostAnswerPlacesNothingTwiceAndLosesNothing() throws Exception {
    PlacementWorkload workload = section(50, 200);
    var shape = new PlanShape(Detection.RESOURCE, CommitMode.INCREMENTAL, 3, 2);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 3);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        OrdinalClient impatient = impatient(store)) {
      try (SchedulerGroup patient = group(workload, client, DemoPolicy.BEST_FIT, shape, 1)) {
        patient.register();
      }
      try (SchedulerGroup group = group(workload, impatient, DemoPolicy.BEST_FIT, shape, 1)) {
        SchedulerReport report = group.work(new Outage(store)).getFirst();
        assertThat(report.transactions().unknown()).isPositive();
        assertThat(count(List.of(report))).isEqualTo(200);
        verify(client, workload, List.of(report));
      }
    }
  }

  /**
   * After some placements the leader is left alone: what it takes in is not decided, and so not
   * answered. The others come back once an answer was given up.
   */
  private static final class Outage implements SchedulerListener {
    private static final int PLACED_BEFORE = 50;

    private final EmbeddedStore store;
    private final List<Integer> followers = new ArrayList<>();
    private int placed;

    Outage(EmbeddedStore store) {
      this.store = store;
    }

    @Override
    public void onPlaced(Placement placement, OrderId order) {
      if (++placed == PLACED_BEFORE) {
        int leader = store.awaitLeader();
        followers.addAll(List.of(1, 2, 3));
        followers.remove(Integer.valueOf(leader));
        followers.forEach(store::stopReplica);
      }
    }

    @Override
    public void onAnswered(Outcome outcome, long latencyNanos) {
      if (outcome instanceof Outcome.Unknown) {
        followers.forEach(store::startReplica);
        followers.clear();
      }
    }
  }

  @Test
  void outagesWithProgressBetweenThemEndNoRunAndEveryTransactionIsCounted() throws Exception {
    PlacementWorkload workload = section(50, 240);
    SchedulerListener failing =
        new SchedulerListener() {
          @Override
          public void onAnswered(Outcome outcome, long latencyNanos) {
            throw new EcsException(EcsException.Kind.SERVER, "The store does not answer.");
          }
        };
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses());
        SchedulerGroup group =
            group(workload, client, DemoPolicy.FIRST_FIT, PlanShape.single(), 1)) {
      group.register();
      SchedulerReport report = group.work(failing).getFirst();

      SchedulerReport.Transactions sent = report.transactions();
      assertThat(sent.committed() + sent.refused() + sent.unknown()).isEqualTo(report.attempts());
      verify(client, workload, List.of(report));
    }
  }

  @Test
  void aTaskThatFitsNowhereDoesNotHoldBackItsBatch() throws Exception {
    List<PendingTask> tasks = List.of(task("a", 4), task("big", 11), task("b", 4));
    var shape = new PlanShape(Detection.RESOURCE, CommitMode.GANG, 3, 1);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      SchedulerReport report =
          runAll(new PlacementWorkload(ONE_NODE, tasks), client, DemoPolicy.FIRST_FIT, shape, 1)
              .getFirst();
      assertThat(report.placements().stream().map(placement -> placement.task().name()))
          .containsExactly("a", "b");
      assertThat(report.unplaced().getFirst().name()).isEqualTo("big");
      assertThat(report.unplacedExamples().getFirst()).startsWith("big: ").contains("CPU");
      assertThat(report.transactions()).isEqualTo(new SchedulerReport.Transactions(1, 0, 0, 0, 0));
    }
  }

  @Test
  void namesAndModelsMayBeAnyTextAndRequestsMayBeEmpty() throws Exception {
    String model = "Tesla (V100), 32 GB=ü";
    NodePool nodes =
        NodePool.of(
            "rack/ü %d", List.of(new NodeShape(9, 9, 12, ""), new NodeShape(9, 9, 12, model)));
    List<PendingTask> tasks =
        List.of(
            new PendingTask("team/job", new ResourceRequest(0, 0, 0, 0, List.of())),
            new PendingTask("x".repeat(400), new ResourceRequest(1, 1, 11, 1_000, List.of(model))),
            new PendingTask("no gpu", new ResourceRequest(1, 1, 0, 0, List.of(model))));
    PlacementWorkload workload = new PlacementWorkload(nodes, tasks);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      List<SchedulerReport> reports =
          runAll(workload, client, DemoPolicy.FIRST_FIT, PlanShape.single(), 1);

      assertThat(reports.getFirst().placements())
          .extracting(placement -> placement.node().position())
          .containsExactly(0, 1, 1);
      verify(client, workload, reports);
      assertThatThrownBy(
              () -> runAll(workload, client, DemoPolicy.FIRST_FIT, PlanShape.single(), 1))
          .hasMessageContaining("already has a cluster");
    }
  }

  @Test
  void theCheckFindsAMissingRowAndAnUnacknowledgedTask() throws Exception {
    PlacementWorkload workload = section(10, 10);
    EcsRecords records = new EcsRecords(workload);
    try (EmbeddedStore store = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(store.addresses())) {
      List<Placement> placements =
          runAll(workload, client, DemoPolicy.LEAST_FRAGMENTED, PlanShape.single(), 1)
              .getFirst()
              .placements();
      List<Row> rows = client.snapshot().scan(KeyRange.all()).toList();

      assertThat(StoreCheck.faults(records, rows, placements)).isEmpty();
      assertThat(StoreCheck.faults(records, rows, placements.subList(1, placements.size())))
          .singleElement()
          .asString()
          .contains("never acknowledged");
      assertThat(rows)
          .filteredOn(row -> row.key().text().matches("ecs/(tasks|free|gpus)/.*"))
          .isNotEmpty()
          .allSatisfy(lost -> {
            List<Row> rest = rows.stream().filter(row -> !row.equals(lost)).toList();
            assertThat(StoreCheck.faults(records, rest, placements)).isNotEmpty();
          });
    }
  }

  /** The first nodes and tasks of the built-in workload. */
  private static PlacementWorkload section(int nodes, int tasks) {
    PlacementWorkload all = BuiltInWorkload.load();
    return new PlacementWorkload(
        new NodePool(all.cluster().nodes().subList(0, nodes)), all.tasks().subList(0, tasks));
  }

  /** A client that soon gives up waiting for an outcome. */
  private static OrdinalClient impatient(EmbeddedStore store) {
    return OrdinalClient.builder(store.addresses()).commitTimeout(Duration.ofMillis(500)).build();
  }

  private static SchedulerGroup group(
      PlacementWorkload workload,
      OrdinalClient client,
      DemoPolicy policy,
      PlanShape shape,
      int schedulers) {
    return new SchedulerGroup(
        client,
        new EcsRecords(workload),
        IntStream.range(0, schedulers)
            .mapToObj(index -> new SchedulerSettings("s" + index, policy, shape, index))
            .toList());
  }

  private static List<SchedulerReport> runAll(
      PlacementWorkload workload,
      OrdinalClient client,
      DemoPolicy policy,
      PlanShape shape,
      int schedulers)
      throws Exception {
    try (SchedulerGroup group = group(workload, client, policy, shape, schedulers)) {
      group.register();
      return group.work(SILENT);
    }
  }

  private static int count(List<SchedulerReport> reports) {
    return reports.stream()
        .mapToInt(report -> report.placements().size() + report.unplaced().size())
        .sum();
  }

  /** What the schedulers say is what the store holds, and nothing is overcommitted. */
  private static void verify(
      OrdinalClient client, PlacementWorkload workload, List<SchedulerReport> reports)
      throws InterruptedException {
    List<Placement> placements =
        reports.stream().flatMap(report -> report.placements().stream()).toList();
    List<Row> rows = client.snapshot().scan(KeyRange.all()).toList();
    assertThat(StoreCheck.faults(new EcsRecords(workload), rows, placements)).isEmpty();
    try (Auditor auditor = Auditor.start(client, Promises.NONE)) {
      assertThat(auditor.violations()).isEmpty();
    }
  }

  private static PendingTask task(String name, long cpuMilli) {
    return new PendingTask(name, new ResourceRequest(cpuMilli, 1, 0, 0, List.of()));
  }
}
