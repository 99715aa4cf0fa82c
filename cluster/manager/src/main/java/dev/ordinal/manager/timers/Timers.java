package dev.ordinal.manager.timers;

import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Touched;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the store for the timers of a manager. Every manager runs them, and each of their changes
 * does no harm if it is made twice. For one thread.
 */
public final class Timers {
  /** The time between two calls of {@link #tick}. */
  public static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

  /** If more transactions wait, everything is read again instead. */
  private static final int CHANGES_MAX = 10_000;

  private final ClusterStore store;
  private final Mailbox<Touched> changes;
  private final AtomicBoolean hasMissedChanges = new AtomicBoolean();
  private final MountTimers mounts;
  private final TaskTimers tasks;
  private final QuarantineTimers quarantines;

  public Timers(ClusterStore store) {
    this.store = store;
    this.changes = new Mailbox<>(store.host(), CHANGES_MAX);
    this.mounts = new MountTimers(store);
    this.tasks = new TaskTimers(store, this::follow);
    this.quarantines = new QuarantineTimers(store);
    store.watch(change -> {
      if (!changes.offer(change)) {
        hasMissedChanges.set(true);
      }
    });
  }

  /** Does what is due. */
  public void tick() {
    try {
      follow();
      quarantines.advance();
      tasks.endOverruns();
      mounts.advance();
    } catch (RuntimeException failure) {
      if (!Thread.currentThread().isInterrupted()) {
        LOG.atWarn().setCause(failure).log("a limit or quarantine is overdue; trying again");
      }
    }
  }

  private void follow() {
    boolean hasMissed = hasMissedChanges.getAndSet(false);
    List<Touched> taken = changes.drain();
    Catalog seen = store.latest();
    if (hasMissed || taken.stream().anyMatch(Touched::everything)) {
      tasks.readAll(seen);
      quarantines.readAll(seen);
    } else {
      tasks.read(seen, taken);
      taken.forEach(change -> change.instances().forEach(each -> quarantines.read(seen, each)));
    }
  }
}
