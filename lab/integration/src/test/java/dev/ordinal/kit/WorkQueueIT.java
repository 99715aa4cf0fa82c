package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each item is named after the answer that it gives. */
class WorkQueueIT {
  private static final String CLUSTER = "default";
  private static final Set<Name> INSTANCE = Set.of(new Name(CLUSTER, "instance"));
  private static Catalog empty;

  private final List<String> visited = new ArrayList<>();
  private long nowMillis;
  private long usedMillis;
  private long costMillis;
  private boolean fails;
  private final WorkQueue queue = queueOf(new Items(Duration.ofSeconds(10)));

  @BeforeAll
  static void read(@TempDir Path folder) {
    try (EmbeddedStore replica = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(replica.addresses());
        ClusterStore store = new ClusterStore(client)) {
      empty = store.current();
    }
  }

  @BeforeEach
  void start() {
    queue.addAll();
    assertThat(passAfter(0)).hasSize(Revisit.values().length);
  }

  @Test
  void aChangeWakesOnlyTheItemsThatWaitForIt() {
    assertThat(passWith(Set.of(), Set.of(), Set.of())).containsExactly("NEXT");
    assertThat(passWith(Set.of(), Set.of(), INSTANCE)).containsOnly("NEXT", "SOON");
    assertThat(passWith(Set.of(), INSTANCE, Set.of()))
        .containsOnly("NEXT", "SOON", "WITH_INSTANCES");
    assertThat(passWith(Set.of(), Set.of(new Name("other", "x")), Set.of())).containsOnly("NEXT");
    assertThat(passWith(item("NEVER"), Set.of(), Set.of())).containsOnly("NEXT", "NEVER");
    assertThat(passAfter(999)).isEmpty();
    assertThat(passAfter(1)).containsOnly("NEXT", "SOON");
  }

  @Test
  void anItemRestsFourTimesAsLongAsItTookAndMissesNoChange() {
    costMillis = 20;
    assertThat(passWith(item("NEVER"), Set.of(), Set.of())).contains("NEVER");

    assertThat(passWith(item("NEVER"), Set.of(), Set.of())).doesNotContain("NEVER");
    assertThat(queue.leftNanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(80));
    assertThat(passAfter(80)).containsExactly("NEVER");
  }

  @Test
  void waitingItemsAreDueAtOnceWhenTheCopiesChange() {
    queue.addUnsettled();

    assertThat(passAfter(0)).containsOnly("NEXT", "SOON", "WITH_INSTANCES");
  }

  @Test
  void aFailedItemIsTriedAgain() {
    fails = true;
    assertThat(passWith(item("NEVER"), Set.of(), Set.of())).containsOnly("NEVER", "NEXT");
    fails = false;

    assertThat(passAfter(1_000)).contains("NEVER");
    assertThat(passAfter(1_000)).doesNotContain("NEVER");
  }

  @Test
  void anIdleHourCostsAFewPercentAndTheSafetyNetStillVisitsEveryItem() {
    costMillis = 100;
    List<String> all = new ArrayList<>();
    for (int second = 0; second < 3_600; second++) {
      all.addAll(passAfter(1_000));
    }

    assertThat(Collections.frequency(all, "NEVER")).isBetween(15, 20);
    assertThat(Collections.frequency(all, "SOON")).isBetween(360, 390);
  }

  @Test
  void aReconcilerThatAsksForItIsRevisitedEverySecondWhateverItCosts() {
    WorkQueue ticking = queueOf(new Items(Duration.ofSeconds(1)));
    costMillis = 100;
    ticking.addAll();
    visited.clear();
    for (int second = 0; second < 20; second++, nowMillis += 1_000) {
      ticking.pass(shares -> shares);
    }

    assertThat(Collections.frequency(visited, "SOON")).isEqualTo(20);
  }

  private WorkQueue queueOf(Items items) {
    return new WorkQueue(
        items,
        () -> empty,
        new WorkQueue.Clocks(
            () -> TimeUnit.MILLISECONDS.toNanos(nowMillis),
            () -> TimeUnit.MILLISECONDS.toNanos(usedMillis)));
  }

  private static Set<Name> item(String name) {
    return Set.of(new Name(CLUSTER, name));
  }

  private List<String> passWith(Set<Name> services, Set<Name> instances, Set<Name> freed) {
    queue.add(
        List.of(
            new Touched(
                1, false, Set.of(), Set.of(), instances, freed, services, List.of(), List.of())));
    return passAfter(0);
  }

  private List<String> passAfter(long millis) {
    nowMillis += millis;
    visited.clear();
    queue.pass(shares -> shares);
    return List.copyOf(visited);
  }

  private final class Items implements Reconciler {
    private final Duration pauseMax;

    Items(Duration pauseMax) {
      this.pauseMax = pauseMax;
    }

    @Override
    public Duration pauseMax() {
      return pauseMax;
    }

    @Override
    public List<Name> all(Catalog seen) {
      return Stream.of(Revisit.values()).map(each -> new Name(CLUSTER, each.name())).toList();
    }

    @Override
    public List<Name> affected(Catalog seen, Touched change) {
      return List.copyOf(change.services());
    }

    @Override
    public Revisit reconcile(Catalog seen, Name item, Shares shares) {
      visited.add(item.name());
      usedMillis += costMillis;
      if (fails) {
        throw new IllegalStateException("the store does not answer");
      }
      return Revisit.valueOf(item.name());
    }
  }
}
