package dev.ordinal.journal;

import dev.ordinal.journal.feed.Feed;
import dev.ordinal.journal.saving.SavePolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.StateStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs saves, flushes and garbage collection on background threads. {@link SavePolicy} decides when
 * they are due. The apply thread waits only if they fall behind and the write buffer is full
 * (backpressure).
 *
 * <p>A save starts in three places: in {@link #applied} after enough commands, in the periodic
 * {@link #saveAndCollect}, and as the first step of a {@link #flush}.
 */
final class Upkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);

  /** The least time that history below the floor is kept for slow subscribers. */
  private static final Duration SUBSCRIBER_GRACE = Duration.ofMinutes(1);

  private final StateStore store;
  private final Feed feed;
  private final FlushPolicy policy;
  private final Consumer<RuntimeException> failed;

  private final List<Thread> workers = new CopyOnWriteArrayList<>();

  /** Two, so that saving goes on while a flush takes long. */
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(2, this::newWorker, new ThreadPoolExecutor.DiscardPolicy());

  /** Command bytes since this class last started a save. Apply thread only. */
  private long unsavedBytes;

  /** Applied since the last flush began. Guarded by this. */
  private long pendingBytes;

  private long pendingChanges;
  private long pendingNanos;
  private long oldestNanos;

  private volatile long durableSlot;

  /** Command bytes of the flush in progress. Guarded by this. */
  private long flushingBytes;

  private final AtomicBoolean flushWanted = new AtomicBoolean();
  private final AtomicBoolean isIndexingHolders = new AtomicBoolean();
  private volatile boolean compactionWanted;

  /** The feature level when the last flush began. */
  private volatile FeatureLevel flushedLevel;

  /** The floor at the start of this {@link #SUBSCRIBER_GRACE}; below, that of the previous one. */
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

  private Thread newWorker(Runnable task) {
    Thread worker = Thread.ofPlatform().name("journal-upkeep").daemon().unstarted(task);
    workers.add(worker);
    return worker;
  }

  /** The threads so far. */
  List<Thread> workers() {
    return List.copyOf(workers);
  }

  void start() {
    long nanos = SavePolicy.PERIOD.toNanos();
    var _ = threads.scheduleWithFixedDelay(guarded(this::tick), nanos, nanos, TimeUnit.NANOSECONDS);
    threads.execute(guarded(this::loadIndex));
    hurryHolderIndex();
  }

  /** Transactions may be waiting for this index, so it does not pause between two ticks. */
  private void hurryHolderIndex() {
    if (!isIndexingHolders.getAndSet(true)) {
      threads.execute(guarded(this::indexHolders));
    }
  }

  private void indexHolders() {
    store.indexHolders();
    if (store.isIndexingHolders()) {
      threads.execute(guarded(this::indexHolders));
    } else {
      isIndexingHolders.set(false);
    }
  }

  /** One step at a time, so that saves get their turn. */
  private void loadIndex() {
    if (store.loadIndex()) {
      threads.execute(guarded(this::loadIndex));
    }
  }

  /** Reports a failure of {@code task}, and then stops all background work. */
  private Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException e) {
        failed.accept(e);
        threads.shutdownNow();
      } catch (Error e) {
        failed.accept(new IllegalStateException("background maintenance of the state failed", e));
        throw e;
      }
    };
  }

  /** The last slot that is known to be flushed. */
  long durableSlot() {
    return durableSlot;
  }

  /** Counts an applied slot: the size of its commands, and the time that it took. */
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

  private void tick() {
    if (flushWanted.getAndSet(false)
        || SavePolicy.isFlushDue(unflushed(), policy.bytesMax(), policy.ageMax())) {
      long slot = flush();
      LOG.atDebug().addKeyValue("slot", slot).log("state flushed");
    }
    saveAndCollect();
    if (store.isIndexingHolders()) {
      hurryHolderIndex();
    }
    if (compactionWanted) {
      store.compact();
      compactionWanted = false;
    }
  }

  /** The periodic save or checkpoint, if one is due, and then garbage collection. */
  private void saveAndCollect() {
    if (store.collect(collectableThrough(System.nanoTime()))) {
      changed(); // so that even an idle store flushes, which deletes the files
    }
  }

  private SavePolicy.Unflushed unflushed() {
    boolean levelRaised = store.head().settings().level() != flushedLevel;
    synchronized (this) {
      return new SavePolicy.Unflushed(
          pendingChanges, pendingBytes, pendingNanos, System.nanoTime() - oldestNanos, levelRaised);
    }
  }

  /** Flushes all slots written before the call. Returns the last durable slot. */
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

  /** Returns the last order ID whose history may be garbage collected. */
  private long collectableThrough(long nowNanos) {
    Head head = store.head();
    long floor = head.retention().floor();
    if (nowNanos - spanBeganNanos >= SUBSCRIBER_GRACE.toNanos()) {
      overdueFloor = spanFloor;
      spanFloor = floor;
      spanBeganNanos = nowNanos;
    }
    long pin = feed.lowestPin();
    if (pin < overdueFloor) {
      LOG.atDebug()
          .addKeyValue("order", pin)
          .log("collecting history that a slow subscriber still needs");
    }
    return head.retention().dispensable(head.horizon().order(), pin, overdueFloor);
  }

  /** Waits for running tasks, and starts no new ones. */
  @Override
  public void close() {
    threads.setContinueExistingPeriodicTasksAfterShutdownPolicy(false);
    threads.close();
  }
}
