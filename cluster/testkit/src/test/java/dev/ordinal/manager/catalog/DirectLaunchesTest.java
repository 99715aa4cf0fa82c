package dev.ordinal.manager.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Programs of earlier releases plan by themselves, and commit through {@link ClusterStore}. */
@OrdinalTest(shippedSchedulers = false)
class DirectLaunchesTest {
  private static final String GROUP = "mine";
  private static final Shelf<Note> NOTES = Shelf.user("notes", Note.class);

  private final SimulatedCluster cluster;
  private final ClusterStore store;
  private final String instance;

  record Note(String text) {}

  DirectLaunchesTest(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.store = cluster.store();
    this.instance = cluster.addInstance(InstanceSpec.of(1024, 1024)).id();
    cluster.define("half", 512, 128);
    cluster.settle();
  }

  @Test
  void launchAllPlacesAllTasksOrNone() {
    List<Launch> three = List.of(launch("a"), launch("b"), launch("c"));

    assertThat(store.launchAll(new Premises(cluster.catalog()), three)).isEmpty();
    assertThat(cluster.tasks()).isEmpty();

    assertThat(store.launchAll(new Premises(cluster.catalog()), three.subList(0, 2)).orElseThrow())
        .map(task -> task.value().id())
        .containsExactly("a", "b");
    assertThat(store.figures("test", null).tasks().placed()).isEqualTo(2);
  }

  @Test
  void launchAllPlacesNothingOnceAPremiseHasChanged() {
    Premises premises = new Premises(cluster.catalog());
    assertThat(premises.on(NOTES, "plan")).isEmpty();
    store.update(draft -> draft.put(NOTES, "plan", new Note("changed")));

    assertThat(store.launchAll(premises, List.of(launch("a")))).isEmpty();
    assertThat(cluster.tasks()).isEmpty();
  }

  @Test
  void heldResourcesGoOnlyToTheLaunchThatWritesTheOwnersRecord() {
    ReservationOwner owner = new ReservationOwner(cluster.name(), GROUP, NOTES, "plan");
    var all = new TreeMap<>(Map.of(instance, new Amount(1024, 1024)));
    assertThat(store.hold(cluster.catalog(), owner, all, Duration.ofMinutes(1))).isTrue();
    assertThat(store.launch(cluster.catalog(), List.of(launch("other")), true)).isFalse();

    var record = new RecordUpdate<>(NOTES, "plan", new Note("started"));
    assertThat(store.launch(cluster.catalog(), List.of(launch("own")), record)).isTrue();

    assertThat(cluster.tasks()).map(Task::id).containsExactly("own");
    assertThat(cluster.catalog().on(NOTES, "plan")).contains(new Note("started"));
    assertThat(cluster.catalog().held(cluster.name())).isEmpty();
  }

  private Launch launch(String id) {
    TaskDefinition definition = cluster.catalog().usableDefinition("half");
    TaskTemplate tasks =
        TaskTemplate.of(cluster.name(), definition, PlacementRules.of(GROUP, definition), null);
    return new Engine(store, cluster.realm()).launch(tasks, id, List.of(instance));
  }
}
