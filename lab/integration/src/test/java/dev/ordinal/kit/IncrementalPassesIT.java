package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.JobReconciler;
import dev.ordinal.batch.model.Job;
import dev.ordinal.blox.DaemonReconciler;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.engine.Engine;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.services.ServiceReconciler;
import dev.ordinal.services.ServiceScheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The schedulers of services, daemons and jobs follow random changes without their safety net.
 * After each change, a pass over everything must find nothing left to do. {@code -Dseeds=FROM-TO}
 * runs more.
 */
class IncrementalPassesIT {
  private static final Realm REALM = new Realm("us-east-1", "012345678910");
  private static final Duration HEALTHY_AFTER = Duration.ofSeconds(5);
  private static final int STEPS = 60;
  private static final int PASSES_MAX = 100;
  private static final List<Integer> PAUSES_SECONDS = List.of(0, 1, 1, 6, 70);

  @TempDir private Path folder;
  private final BlockingQueue<Touched> changes = new LinkedBlockingQueue<>();
  private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private long elapsedNanos;

  static LongStream seeds() {
    String[] range = System.getProperty("seeds", "1-1").split("-", 2);
    return LongStream.rangeClosed(Long.parseLong(range[0]), Long.parseLong(range[1]));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void incrementalPassesReachWhatFullPassesReach(long seed) {
    try (EmbeddedStore replica = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(replica.addresses());
        ClusterStore store = new ClusterStore(client);
        Presence presence = new Presence(client)) {
      store.watch(changes::add);
      var _ = taken(store);
      Random random = new Random(seed);
      Engine engine = new Engine(store, REALM, () -> now, new Random(seed));
      List<WorkQueue> queues = reconcilers(engine).stream().map(one -> queue(one, store)).toList();
      List<Reconciler> full = reconcilers(engine);
      RandomChanges world =
          new RandomChanges(new ApiContext(store, REALM, () -> now, 100), presence, random);

      for (int step = 0; step < STEPS; step++) {
        if (step % 2 == 0) {
          world.next();
        } else {
          world.obey();
          now = now.plusSeconds(PAUSES_SECONDS.get(random.nextInt(PAUSES_SECONDS.size())));
        }
        settle(queues, store);
        full.forEach(each -> passOverEverything(each, store));

        assertThat(decisions(queues, store))
            .as(() ->
                "-Dseeds=%d-%1$d: a full pass did more after%n%s".formatted(seed, world.log()))
            .isEmpty();
      }
      assertThat(store.latest().groups("default"))
          .contains("service:web", "service:each", "daemon:log")
          .anyMatch(group -> group.startsWith("job:"));

      world.protectDrainedDaemon();
      settle(queues, store);
      Moment before = new Moment(now.toEpochMilli());
      now = now.plus(Duration.ofDays(2));
      settle(queues, store);
      full.forEach(each -> passOverEverything(each, store));
      assertThat(decisions(queues, store)).as("after protections have expired").isEmpty();
      assertThat(store.latest().all(Job.SHELF))
          .noneMatch(job -> job.end() != null && job.end().at().millis() <= before.millis());
    }
  }

  @Test
  void daemonsFollowTheTasksThatTheirConstraintsName() {
    try (EmbeddedStore replica = EmbeddedStore.start(folder, 1);
        OrdinalClient client = OrdinalClient.connect(replica.addresses());
        ClusterStore store = new ClusterStore(client);
        Presence presence = new Presence(client)) {
      store.watch(changes::add);
      var _ = taken(store);
      Engine engine = new Engine(store, REALM, () -> now, new Random(1));
      List<WorkQueue> queues = reconcilers(engine).stream().map(one -> queue(one, store)).toList();
      RandomChanges world =
          new RandomChanges(new ApiContext(store, REALM, () -> now, 100), presence, new Random(1));
      world.addFollowers();
      for (int round = 0; round < 3; round++) {
        settle(queues, store);
        world.obey();
        now = now.plus(HEALTHY_AFTER.multipliedBy(2));
      }
      settle(queues, store);
      assertThat(store.latest().groups("default")).noneMatch(group -> group.endsWith("follower"));

      world.runLoneTask();
      settle(queues, store);
      assertThat(store.latest().groups("default")).contains("service:follower", "daemon:follower");
    }
  }

  private static List<Reconciler> reconcilers(Engine engine) {
    return List.of(
        new ServiceReconciler(engine, new ServiceScheduler.Pace(HEALTHY_AFTER, Duration.ZERO)),
        new DaemonReconciler(engine, HEALTHY_AFTER),
        new JobReconciler(engine, ChronoUnit.CENTURIES.getDuration()));
  }

  private WorkQueue queue(Reconciler reconciler, ClusterStore store) {
    return new WorkQueue(
        new WithoutSafetyNet(reconciler),
        store::latest,
        new WorkQueue.Clocks(() -> elapsedNanos, () -> 0));
  }

  private record WithoutSafetyNet(Reconciler real) implements Reconciler {
    @Override
    public List<Name> all(Catalog seen) {
      return List.of();
    }

    @Override
    public List<Name> affected(Catalog seen, Touched change) {
      return real.affected(seen, change);
    }

    @Override
    public Revisit reconcile(Catalog seen, Name item, Shares shares) {
      return real.reconcile(seen, item, shares);
    }
  }

  /** Runs passes until one changes nothing. The timers of waiting items run out before each. */
  private void settle(List<WorkQueue> queues, ClusterStore store) {
    List<Touched> taken = taken(store);
    int passes = 0;
    do {
      assertThat(passes++).as("passes that changed something").isLessThan(PASSES_MAX);
      elapsedNanos += Duration.ofSeconds(1).toNanos();
      for (WorkQueue queue : queues) {
        queue.add(taken);
        queue.pass(_ -> Shares.ALL);
      }
      taken = taken(store);
    } while (!taken.isEmpty());
  }

  private static void passOverEverything(Reconciler reconciler, ClusterStore store) {
    for (Name item : reconciler.all(store.latest())) {
      var _ = reconciler.reconcile(store.latest(), item, Shares.ALL);
    }
  }

  /**
   * Returns what the full passes have decided on the state that the others knew. The head of a
   * queue is written in the background, and may rightly change what follows it.
   */
  private List<Touched> decisions(List<WorkQueue> queues, ClusterStore store) {
    List<Touched> taken = taken(store);
    queues.forEach(queue -> queue.add(taken));
    return taken.stream().takeWhile(change -> !writesHead(change)).toList();
  }

  private static boolean writesHead(Touched change) {
    return change.others().stream().anyMatch(key -> key.text().startsWith("ecs/queue-heads/"));
  }

  private List<Touched> taken(ClusterStore store) {
    var _ = store.current();
    List<Touched> taken = new ArrayList<>();
    changes.drainTo(taken);
    return taken;
  }
}
