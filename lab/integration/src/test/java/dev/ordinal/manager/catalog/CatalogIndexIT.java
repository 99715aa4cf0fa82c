package dev.ordinal.manager.catalog;

import static dev.ordinal.manager.catalog.RandomChanges.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.catalog.Touched.Assignment;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.DirectApi;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The indexes, which follow each change, say the same as the rows. */
class CatalogIndexIT {

  @TempDir private static Path folder;
  private static EmbeddedStore store;
  private static DirectApi api;

  @BeforeAll
  static void start() {
    store = EmbeddedStore.start(folder, 1);
    api = new DirectApi(store.addresses());
    api.define("app", 10);
  }

  @AfterAll
  static void stop() {
    api.close();
    store.close();
  }

  @Test
  void thePresentThePastAndAFreshLoadAgreeWithTheRows() {
    RandomChanges changes = new RandomChanges(api, 39);
    List<Catalog> history = new ArrayList<>();
    for (int step = 0; step < 64; step++) {
      changes.next();
      history.add(api.store().current());
      assertSame(history.getLast(), plain(history.getLast()));
    }
    for (int step : List.of(60, 20, 45, 2)) {
      assertSame(api.store().at(history.get(step).order()), history.get(step));
    }
    try (ClusterStore fresh = new ClusterStore(api.client())) {
      assertSame(fresh.current(), history.getLast());
    }
  }

  /** Without indexes, and without the tasks that were cached when they were written. */
  private static Catalog plain(Catalog seen) {
    return new Catalog(seen.view(), new Documents());
  }

  private static void assertSame(Catalog indexed, Catalog expected) {
    assertThat(indexed.instanceStates(CLUSTER)).isEqualTo(expected.instanceStates(CLUSTER));
    assertThat(indexed.forPlacement(CLUSTER)).isEqualTo(expected.forPlacement(CLUSTER));
    assertThat(indexed.roster(CLUSTER)).isEqualTo(expected.roster(CLUSTER));
    var byGroup =
        expected.tasks(CLUSTER).map(Versioned::value).collect(Collectors.groupingBy(Task::group));
    assertThat(indexed.groups(CLUSTER)).containsExactlyInAnyOrderElementsOf(byGroup.keySet());
    byGroup.forEach((group, tasks) -> {
      List<Task> live = tasks.stream().filter(task -> !task.progress().isStopped()).toList();
      assertThat(indexed.tasks(CLUSTER, group)).isEqualTo(tasks);
      assertThat(indexed.liveTasks(CLUSTER, group)).isEqualTo(live);
      assertThat(indexed.fleet(CLUSTER).hosting(group))
          .isEqualTo(expected.fleet(CLUSTER).hosting(group));
    });
  }

  @Test
  void aWatcherLearnsWhatEachStepOfATaskConcerns() throws Exception {
    api.call("CreateCluster", "{'clusterName': 'watched'}");
    String instance = api.addInstance("watched", "a", 100);
    BlockingQueue<Touched> heard = new LinkedBlockingQueue<>();
    var _ = api.store().current();
    api.store().watch(heard::add);
    assertThat(heard.take().everything()).isTrue();

    String task = api.run("watched", "'taskDefinition': 'app'").getFirst();
    Assignment assignment = new Assignment("watched", instance, task);
    Touched started = heard.take();
    assertThat(started.tasks()).containsExactly(new Name("watched", task));
    assertThat(started.groups()).containsExactly(new Name("watched", "family:app"));
    assertThat(started.assignments()).containsExactly(assignment);
    assertThat(started.freed()).isEmpty();
    assertThat(started.others()).isEmpty();

    api.report("watched", task, "RUNNING");
    assertThat(heard.take().assignments()).as("the agent needs no message").isEmpty();

    api.call("StopTask", "{'cluster': 'watched', 'task': '%s'}".formatted(task));
    assertThat(heard.take().assignments()).containsExactly(assignment);

    api.report("watched", task, "STOPPED");
    assertThat(heard.take().freed()).containsExactly(new Name("watched", instance));

    api.presence().gone("watched", instance, "test");
    assertThat(heard.take().instances()).containsExactly(new Name("watched", instance));

    Shelf<String> notes = new Shelf<>("notes", String.class);
    api.store().update(draft -> draft.put(notes, "first", "text"));
    assertThat(heard.take().on(notes)).containsExactly("first");
  }

  @Test
  void anInstanceWithAMalformedRowIsLeftOutUntilThatIsGone() {
    api.call("CreateCluster", "{'clusterName': 'damaged'}");
    String bad = api.addInstance("damaged", "a", 100);
    String good = api.addInstance("damaged", "a", 100);
    Key row = Key.of("ecs/placed/damaged/" + bad + "/x");
    api.client()
        .commit(
            Transaction.blind()
                .put(row, Value.of("no JSON"))
                .add(Key.of("ecs/free/damaged/" + good + "/cpu"), -1)
                .build())
        .orThrow();
    assertThat(api.store().current().instanceStates("damaged"))
        .singleElement()
        .matches(state -> state.id().equals(good) && state.free().cpu() == 99);

    api.client().commit(Transaction.blind().delete(row).build()).orThrow();
    assertThat(api.store().current().forPlacement("damaged")).hasSize(2);
  }

  @Test
  void aRowThatIsNoTaskDoesNotStopTheIndex() {
    Key foreign = Key.of("ecs/tasks/foreign/x");
    var _ = api.client().commit(Transaction.blind().put(foreign, Value.of("no JSON")).build());
    try (ClusterStore fresh = new ClusterStore(api.client())) {
      assertThat(fresh.current().hasTask("foreign", "x")).isTrue();
      assertThat(fresh.latest().hasTask("foreign", "x")).isTrue();
      assertThat(fresh.latest().groups("foreign")).isEmpty();
    }
  }
}
