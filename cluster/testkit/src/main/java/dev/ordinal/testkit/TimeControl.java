package dev.ordinal.testkit;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.IdleSkipping;
import dev.ordinal.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The ways in which a test lets virtual time pass. */
final class TimeControl {

  /** Longer than the polls of schedulers, and than the time between two keep-alives. */
  private static final Duration QUIET = Duration.ofSeconds(4);

  private static final Duration SETTLING_MAX = Duration.ofMinutes(30);
  private static final Duration LOOK = Duration.ofSeconds(1);

  private final EventLoop loop;
  private final Supplier<String> waiting;
  private CompletableFuture<Boolean> changed = new CompletableFuture<>();
  private @Nullable JournalRecord last;

  TimeControl(
      EventLoop loop, SimulatedStore store, ClusterStore clusters, Supplier<String> waiting) {
    this.waiting = waiting;
    this.loop = loop;
    store.onCommit(committed -> last = committed);
    clusters.listen(() -> changed.complete(true));
    loop.stayAwakeWhile(() -> awaitsLoss(clusters.latest()));
  }

  /** Agents and managers measure the time after which a task is lost on their monotonic clocks. */
  private static boolean awaitsLoss(Catalog seen) {
    return seen.clusters().stream()
        .flatMap(cluster -> seen.roster(cluster.clusterName()).unavailable().values().stream())
        .filter(instance -> !instance.agentConnected())
        .flatMap(instance -> seen.tasksOn(instance.cluster(), instance.id()).stream())
        .anyMatch(task -> task.value().limits().lostAfterSeconds() != null);
  }

  void advance(Duration duration) {
    if (duration.isNegative()) {
      throw new IllegalArgumentException("time advances by zero or more, was " + duration);
    }
    loop.runUntil(loop.now().plus(duration), IdleSkipping.IN_STEPS);
  }

  void settle() {
    // The test may have changed what a policy reads.
    loop.markActive();
    Instant limit = loop.now().plus(SETTLING_MAX);
    while (loop.hasFaults() || loop.idleTime().compareTo(QUIET) < 0) {
      if (loop.hasFaults()) {
        advance(QUIET.plus(loop.idleTime().dividedBy(2)));
        limit = loop.now().plus(SETTLING_MAX);
      } else if (loop.now().isAfter(limit)) {
        throw failure(
            "the cluster still changes after %s minutes; if it should, use advance()"
                .formatted(SETTLING_MAX.toMinutes()));
      } else {
        advance(QUIET.minus(loop.idleTime()));
      }
    }
  }

  void advanceUntil(BooleanSupplier condition, Duration limit) {
    loop.markActive();
    Instant end = loop.now().plus(limit);
    while (!condition.getAsBoolean()) {
      if (!loop.now().isBefore(end)) {
        throw failure("the condition is still false after %s s".formatted(limit.toSeconds()));
      }
      changed = new CompletableFuture<>();
      loop.world().onTimeout(changed, LOOK, () -> changed.complete(false));
      loop.runUntil(changed, end, IdleSkipping.IN_STEPS);
    }
  }

  private AssertionError failure(String what) {
    String latest =
        last == null
            ? ""
            : "%nThe last transaction, order ID %s with the labels %s, changed %s"
                .formatted(
                    last.order(),
                    last.labels(),
                    last.changes().stream()
                        .limit(5)
                        .map(change -> change.key().toString())
                        .toList());
    return new AssertionError(
        "seed %s: %s.%s".formatted(loop.seed(), what, latest + waiting.get()));
  }
}
