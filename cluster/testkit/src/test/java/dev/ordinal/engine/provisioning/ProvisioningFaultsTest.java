package dev.ordinal.engine.provisioning;

import static dev.ordinal.engine.provisioning.Requests.TOGETHER;
import static dev.ordinal.engine.provisioning.Requests.ids;
import static dev.ordinal.engine.provisioning.Requests.tag;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedManager;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several managers serve one queue, and fail. */
class ProvisioningFaultsTest {

  private static SimulatedCluster start(long seed) {
    return SimulatedCluster.builder().seed(seed).managers(2).shippedSchedulers(false).start();
  }

  @Test
  void theQueueOutlivesAllManagers() {
    try (SimulatedCluster cluster = start(1)) {
      Requests ecs = new Requests(cluster);
      ecs.limit(false, 120, 10);
      String first = ecs.fill(256).getFirst();
      String next = ecs.one("c256", "");
      String last = ecs.one("c256", "");
      cluster.managers().forEach(SimulatedManager::crash);
      cluster.exit(first, 0);
      cluster.advance(Duration.ofSeconds(30));
      cluster.managers().getLast().restart();
      cluster.advance(Duration.ofSeconds(100));

      assertThat(ecs.statuses(next, last)).containsExactly("RUNNING", "STOPPED");
      assertThat(ecs.describe(last).path("stoppedReason").asString()).contains("too little CPU");
      assertThat(ecs.reservationOwners()).isEmpty();
    }
  }

  @Test
  void aManagerWithALateMirrorDoesNotStartAStoppedTask() {
    try (SimulatedCluster cluster = start(1)) {
      Requests ecs = new Requests(cluster);
      cluster.addInstance(InstanceSpec.of(256, 100));
      cluster.shares().pause("run-task");
      String id = ecs.one("c256", "");
      cluster.settle();
      cluster.managers().forEach(manager -> manager.freeze(Duration.ofSeconds(2)));
      cluster.shares().resume("run-task");
      cluster.advance(Duration.ofMillis(500));
      cluster.managers().forEach(manager -> manager.delayMirror(Duration.ofSeconds(5)));
      cluster
          .store()
          .update(draft ->
              UnplacedRows.put(
                  draft,
                  UnplacedRows.waiting(draft, "default", id)
                      .orElseThrow()
                      .stopped(null, new Moment(0))));
      cluster.settle();
      assertThat(cluster.tasks()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anAcceptedTaskEndsInExactlyOneOutcome(long seed) {
    try (SimulatedCluster cluster = start(seed)) {
      Requests ecs = new Requests(cluster);
      cluster.addInstances(2, 512, 100);
      cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(15)));
      cluster.shares().setPreemption(seed % 2 == 0);
      ecs.limit(false, 70, 12);
      Map<String, List<String>> shelves = new TreeMap<>();
      cluster.onCommit(record -> note(record, shelves));
      cluster.always(
          "the queue is bounded",
          seen -> assertThat(UnplacedRows.waitingCount(seen, "default")).isLessThanOrEqualTo(12));

      cluster.startFaults();
      Set<String> accepted = makeRequests(ecs, new SplittableRandom(seed));
      cluster.recover();
      cluster.eventually(
          "every task ends",
          Duration.ofMinutes(5),
          seen ->
              assertThat(UnplacedRows.allFrom(seen, "default", ""))
                  .allMatch(task -> task.progress().isStopped()));
      cluster.settle();

      assertThat(shelves.keySet()).containsAll(accepted);
      assertThat(Set.copyOf(shelves.values()))
          .containsExactlyInAnyOrder(
              List.of("tasks"),
              List.of("provisioning", "tasks"),
              List.of("provisioning", "never-placed"));
      assertThat(ecs.waiting()).isZero();
      assertThat(ecs.reservationOwners()).isEmpty();
    }
  }

  /** Notes on which shelves each task has been, in their order. */
  private static void note(JournalRecord record, Map<String, List<String>> shelves) {
    for (Change change : record.changes()) {
      List<String> key = Keys.parts(change.key());
      if (!change.isDeletion() && key.get(1).matches("tasks|provisioning|never-placed")) {
        List<String> path = shelves.computeIfAbsent(key.getLast(), _ -> new ArrayList<>());
        if (path.isEmpty() || !path.getLast().equals("tasks") || !key.get(1).equals("tasks")) {
          path.add(key.get(1));
        }
      }
    }
  }

  /** Runs, repeats and stops at random, and returns the tasks that were in any answer. */
  private static Set<String> makeRequests(Requests ecs, RandomGenerator random) {
    List<String> options =
        List.of("", TOGETHER, tag("ordinal:precedence", "500"), tag("ordinal:share", "b"));
    Set<String> accepted = new TreeSet<>();
    for (int step = 0; step < 40; step++) {
      int request = random.nextInt(Math.max(0, step - 5), step + 1);
      String fields = ", 'clientToken': '%d', 'count': %d".formatted(request, 1 + request % 3);
      List<String> ids = ids(ecs.run("c256", fields + options.get(request % options.size())));
      accepted.addAll(ids);
      ecs.cluster().advance(Duration.ofMillis(random.nextInt(4_000)));
      if (!ids.isEmpty() && random.nextInt(4) == 0) {
        ecs.call("StopTask", "{'task': '%s'}".formatted(ids.getLast()));
      }
    }
    return accepted;
  }
}
