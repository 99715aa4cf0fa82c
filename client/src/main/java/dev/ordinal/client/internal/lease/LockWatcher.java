package dev.ordinal.client.internal.lease;

import dev.ordinal.client.Lease;
import dev.ordinal.client.internal.loop.ClientLoop;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Tells the held locks of one client when their lease or their rows are gone. It polls the rows,
 * because a subscription would take a thread, another right and a place at a replica, even for a
 * lock that is held for a millisecond.
 */
final class LockWatcher {
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** The locks of one round. More locks take turns, so they do not crowd out other reads. */
  private static final int ROUND_MAX = 100;

  private final ClientLoop loop;

  /** The held locks, the next to check first. Guarded by this, like the following fields. */
  private final Set<HeldLock> queue = new LinkedHashSet<>();

  /** The same locks by the ID of their lease. An entry stays until that lease is lost. */
  private final Map<Long, Set<HeldLock>> byLease = new HashMap<>();

  private boolean polling;

  LockWatcher(ClientLoop loop) {
    this.loop = loop;
  }

  /** Watches {@code lock} until it is lost. */
  void watch(HeldLock lock) {
    Lease lease = lock.lease();
    // A future cannot forget a dependent action, so each lease gets only one.
    if (add(lock)) {
      var _ = lease.lost().thenAccept(why -> lose(forget(lease), "its lease is lost: " + why));
    }
    var _ = lock.lost().thenRun(() -> remove(lock));
  }

  /** Loses all locks, because nothing checks them any more. */
  void close() {
    lose(takeTurns(Integer.MAX_VALUE), "its client is closed");
  }

  /** This runs the application's callbacks, so the caller must not hold the monitor. */
  private static void lose(List<HeldLock> locks, String why) {
    locks.forEach(lock -> lock.lose(why));
  }

  /** Returns whether its lease is new. */
  private synchronized boolean add(HeldLock lock) {
    boolean isNew = !byLease.containsKey(lock.lease().id());
    byLease.computeIfAbsent(lock.lease().id(), id -> new LinkedHashSet<>()).add(lock);
    queue.add(lock);
    if (!polling) {
      scheduleRound();
    }
    return isNew;
  }

  private synchronized void remove(HeldLock lock) {
    queue.remove(lock);
    Set<HeldLock> siblings = byLease.get(lock.lease().id());
    if (siblings != null) {
      siblings.remove(lock);
    }
  }

  private synchronized List<HeldLock> forget(Lease lease) {
    Set<HeldLock> locks = byLease.remove(lease.id());
    return locks == null ? List.of() : List.copyOf(locks);
  }

  private synchronized void scheduleRound() {
    polling = !queue.isEmpty();
    if (polling) {
      loop.after(PAUSE, this::round);
    }
  }

  /** A failed read proves nothing, so its lock only waits for the next turn. */
  private void round() {
    CompletableFuture<?>[] checks =
        takeTurns(ROUND_MAX).stream().map(HeldLock::check).toArray(CompletableFuture<?>[]::new);
    var _ = CompletableFuture.allOf(checks).whenComplete((nothing, failure) -> scheduleRound());
  }

  /** Returns the first locks, and moves them to the end of the queue. */
  private synchronized List<HeldLock> takeTurns(int countMax) {
    List<HeldLock> first = queue.stream().limit(countMax).toList();
    first.forEach(queue::remove);
    queue.addAll(first);
    return first;
  }
}
