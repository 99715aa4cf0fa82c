package dev.ordinal.journal;

import dev.ordinal.journal.feed.Feed;
import dev.ordinal.journal.saving.SavePolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.StateStore;
import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What has to be done about the state now and then, on threads of its own, so that applying does
 * not wait: it is saved, made durable, and loses what is below the floor.
 */
final class Upkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

  /** How long at least what is below the floor is kept for subscribers that still need it. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final StateStore store;
  private final Feed feed;
  private final FlushPolicy policy;
  private final Consumer<RuntimeException> failed;

  /** Two, so that saving goes on while a flush takes long. */
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(
          2,
          task -> Thread.ofPlatform().name("journal-upkeep").daemon().unstarted(task),
          new ThreadPoolExecutor.DiscardPolicy());

  /** Used by the thread that applies. */
  private long unsavedBytes;

  /** Applied since the last flush began. Guarded by this. */
  private long pendingBytes;

  private long pendingChanges;
  private long pendingNanos;
  private long oldestNanos;

  private volatile long durableSlot;

  /** Of the commands in the flush that is under way. Guarded by this. */
  private long flushingBytes;

  private final AtomicBoolean flushWanted = new AtomicBoolean();
  private volatile boolean compactionWanted;

  /** The feature level when the last flush began. */
  private volatile FeatureLevel flushedLevel;

  /** The floor when the present span of {@link #PATIENCE} began, and one before. */
  private long spanFloor;

  private long overdueFloor;
  private long spanBeganNanos = System.nanoTime();

  Upkeep(StateStore store, Feed feed, FlushPolicy policy, Consumer<RuntimeException> failed) {
    this.store = store;
    this.feed = feed;
    this.policy = policy;
    this.failed = failed;
    this.durableSlot = store.head().slot().slot();
    this.flushedLevel = store.head().settings().level();
  }

  void start() {
    long nanos = SavePolicy.PERIOD.toNanos();
    var _ = threads.scheduleWithFixedDelay(guarded(this::look), nanos, nanos, TimeUnit.NANOSECONDS);
  }

  /** One that fails is the last one. */
  private Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        failed.accept(e);
        threads.shutdownNow();
      } catch (Error e) {
        failed.accept(new IllegalStateException("the state cannot be kept up", e));
        throw e;
      }
    };
  }

  /** The slot through which the state survives a crash, at least. */
  long durableSlot() {
    return durableSlot;
  }

  /** One more slot was written, for commands of so many bytes, and that took so long. */
  void applied(long bytes, long nanos) {
    synchronized (this) {
      changed();
      pendingBytes += bytes;
      pendingNanos += nanos;
    }
    unsavedBytes += bytes;
    if (SavePolicy.isSaveDue(unsavedBytes)) {
      unsavedBytes = 0;
      threads.execute(guarded(store::save));
    }
  }

  /** The state has a change that the next flush makes durable. */
  private synchronized void changed() {
    if (pendingChanges == 0) {
      oldestNanos = System.nanoTime();
    }
    pendingChanges++;
  }

  /** The bytes of applied commands that are not in the files of the state yet. */
  synchronized long unflushedBytes() {
    return pendingBytes + flushingBytes;
  }

  void flushSoon() {
    flushWanted.set(true);
  }

  void compactSoon() {
    compactionWanted = true;
  }

  boolean isCompactionWanted() {
    return compactionWanted;
  }

  private void look() {
    if (flushWanted.getAndSet(false)
        || SavePolicy.isFlushDue(unflushed(), policy.bytesMax(), policy.ageMax())) {
      long slot = flush();
      LOG.atDebug().addKeyValue("slot", slot).log("state is durable");
    }
    if (store.collect(dispensable(System.nanoTime()))) {
      changed(); // the files go after a flush, also if nothing more is committed
    }
    if (compactionWanted) {
      store.compact();
      compactionWanted = false;
    }
  }

  private SavePolicy.Unflushed unflushed() {
    boolean levelRaised = store.head().settings().level() != flushedLevel;
    synchronized (this) {
      return new SavePolicy.Unflushed(
          pendingChanges, pendingBytes, pendingNanos, System.nanoTime() - oldestNanos, levelRaised);
    }
  }

  /** Makes durable what was written before the call; answers the slot through which it is. */
  long flush() {
    synchronized (this) {
      pendingChanges = 0;
      flushingBytes = pendingBytes;
      pendingBytes = 0;
      pendingNanos = 0;
    }
    flushedLevel = store.head().settings().level();
    long slot = store.flush();
    synchronized (this) {
      durableSlot = Math.max(durableSlot, slot);
      flushingBytes = 0;
    }
    return slot;
  }

  /** Through which order ID may be collected. */
  private long dispensable(long nowNanos) {
    Head head = store.head();
    long floor = head.retention().floor();
    if (nowNanos - spanBeganNanos >= PATIENCE.toNanos()) {
      overdueFloor = spanFloor;
      spanFloor = floor;
      spanBeganNanos = nowNanos;
    }
    long pin = feed.lowestPin();
    if (pin < overdueFloor) {
      LOG.atDebug().addKeyValue("order", pin).log("a subscriber is too slow to be waited for");
    }
    return head.retention().dispensable(head.horizon().order(), pin, overdueFloor);
  }

  /** Waits for what is under way; starts nothing. */
  @Override
  public void close() {
    threads.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
    threads.close();
  }
}
