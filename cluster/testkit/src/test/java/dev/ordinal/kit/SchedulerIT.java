package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.Waiting;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On one instance, on which three tasks fit. */
@OrdinalTest(shippedSchedulers = false)
class SchedulerIT {
  private static final Choice FIRST = fitting -> fitting.stream().findFirst();

  private SimulatedCluster cluster;
  private ClusterStore store;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    store = cluster.store();
    cluster.addInstances(1, 1_024, 1_000);
    cluster.define("hello", 300, 100);
  }

  @Test
  void allOrNoneWaitsForRoomAndStartsWhenThereIs() {
    AtomicReference<List<Wish>> queue =
        new AtomicReference<>(
            List.of(
                Wish.run("first", "hello", FIRST),
                Wish.run("gang", "hello", FIRST).times(3).allOrNone(),
                Wish.run("typo", "helo", FIRST)));
    SimulatedScheduler scheduler = cluster.schedule("own", _ -> queue.get());
    cluster.settle();
    cluster.advanceUntil(() -> scheduler.waiting().size() == 2);
    assertThat(scheduler.waiting().get("gang"))
        .contains("room for 2 of 3 tasks", "On 1 instance, too little CPU is free");
    assertThat(scheduler.waiting())
        .containsEntry("typo", "It cannot start: there is no task definition helo.");
    cluster.advanceUntil(() -> WaitRecords.all(store.latest(), "default").size() == 2);
    assertThat(
            String.join(
                " ",
                new Inspector(store.latest(), new Moment(0))
                    .diagnose(null, "scheduler:own")
                    .sentences()))
        .contains(scheduler.waiting().values());
    assertThat(tasks(store.current())).extracting(Task::startedBy).containsExactly("own");

    Task first = tasks(store.current()).getFirst();
    queue.set(List.of(Wish.stop(first), queue.get().get(1)));
    cluster.advanceUntil(() -> tasks(store.latest()).size() == 4);
    cluster.advanceUntil(() -> WaitRecords.all(store.latest(), "default").isEmpty());
    assertThat(scheduler.figures().conflicts()).isEmpty();
  }

  @Test
  void copiesWithDifferentWishesDoNotKeepRewritingTheirReasons() {
    Scheduler.Identity self = new Scheduler.Identity("own", cluster.realm(), "default");
    Reconciler one = new PolicyReconciler(store, self, _ -> List.of(Wish.run("a", "no", FIRST)));
    Reconciler other = new PolicyReconciler(store, self, _ -> List.of(Wish.run("b", "no", FIRST)));

    for (Reconciler copy : List.of(one, other, one)) {
      Catalog seen = store.current();
      var _ = copy.reconcile(seen, copy.all(seen).getFirst(), Shares.ALL);
    }

    assertThat(WaitRecords.all(store.current(), "default"))
        .extracting(Waiting::name)
        .containsExactly("own/b");
  }

  @Test
  void aWishNamesItsGpusAndItsStrategy() {
    Choice packed = Choice.by(new Strategy.LeastFragmented());
    List<Wish> wishes =
        List.of(
            Wish.run("share", "hello", packed).withGpus(GpuNeed.share(250)).times(2),
            Wish.run("plain", "hello", packed));
    SimulatedScheduler scheduler = cluster.schedule("own", _ -> wishes);
    cluster.settle();
    cluster.advanceUntil(
        () -> scheduler.waiting().size() == 1 && tasks(store.latest()).size() == 1);
    assertThat(scheduler.waiting().get("share")).contains("0.25 of one GPU");
  }

  @Test
  void refusedTasksAreCountedByWhatWasInTheWayAndWhere() {
    Launch one = launch("one");
    Launch other = launch("other");
    Launch third = launch("third");
    Launch fourth = launch("fourth");
    Catalog seen = store.current();
    assertThat(store.launch(seen, List.of(one), false)).isTrue();
    assertThat(store.launch(seen, List.of(one), false)).as("a second time").isFalse();
    assertThat(store.launch(seen, List.of(other, third, fourth), false)).isFalse();
    assertThat(store.launch(store.current(), List.of(fourth), false)).isFalse();

    SchedulerFigures figures = store.figures("test", null);
    assertThat(figures.tasks()).isEqualTo(new SchedulerFigures.Tasks(6, 3, 1));
    assertThat(figures.conflicts()).isEqualTo(Map.of(Conflict.STARTED, 1L, Conflict.ROOM, 2L));
    assertThat(figures.instances()).isEqualTo(Map.of(instance(), 3L));
    assertThat(figures.views().decisions()).isEqualTo(4);
    assertThat(figures.views().ageMax()).isPositive();
  }

  private Launch launch(String name) {
    Engine engine = new Engine(store, cluster.realm());
    TaskTemplate tasks =
        TaskTemplate.of(
            "default",
            store.current().definition("hello").orElseThrow(),
            new Rules("test", List.of(), false, List.of()),
            "test");
    return engine.launch(tasks, name, List.of(instance()));
  }

  private String instance() {
    return store.current().instanceStates("default").getFirst().id();
  }

  private static List<Task> tasks(Catalog seen) {
    return seen.tasks("default").map(Versioned::value).toList();
  }
}
