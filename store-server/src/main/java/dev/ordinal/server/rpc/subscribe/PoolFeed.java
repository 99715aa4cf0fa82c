package dev.ordinal.server.rpc.subscribe;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.rpc.call.Replies;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread that sends updates to the watches of pools. It is not that of the other subscribers,
 * which pauses to batch their records: a scheduler waits for its update. A second thread reads the
 * initial state of a new selection, so that no watch waits for another one's load.
 */
public final class PoolFeed implements AutoCloseable {
  /**
   * Of all tables together: about 80,000 pools with three dimensions. An update is smaller than its
   * table, so this also keeps it below the largest message that clients accept.
   */
  static final long BYTES_MAX = 32L << 20;

  private final MessagePace pace;
  private final Replies replies;
  private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();
  private final Map<Selection, PoolAudience> audiences = new LinkedHashMap<>();
  private final AtomicInteger watches = new AtomicInteger();
  private final AtomicLong fallbacks = new AtomicLong();
  private final AtomicLong turns = new AtomicLong();
  private final ExecutorService loader =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("pool-load").daemon().factory());
  private final Thread thread;
  private volatile boolean closed;
  private volatile boolean woken;
  private volatile boolean wakesOnCommit;
  private volatile long bytes;

  private record Arrival(StoreApi store, Selection selection, PoolWatcher watcher) {}

  PoolFeed(MessagePace pace, Replies replies) {
    this.pace = pace;
    this.replies = replies;
    this.thread = Thread.ofPlatform().name("pool-feed").daemon().unstarted(this::run);
    thread.start();
  }

  /** The number of watches that get updates of pools. */
  public int watches() {
    return watches.get();
  }

  /** The estimated heap size of their tables. */
  public long bytes() {
    return bytes;
  }

  /** How many watches have got rows and records, because their table did not fit. */
  public long fallbacks() {
    return fallbacks.get();
  }

  /** A count that grows unless the thread is blocked. */
  public long turns() {
    return turns.get();
  }

  void add(StoreApi store, Selection selection, PoolWatcher watcher) {
    arrivals.add(new Arrival(store, selection, watcher));
    wake();
  }

  /** A client has taken what was sent to it. */
  void onRoom() {
    if (watches.get() > 0) {
      wake();
    }
  }

  private void onCommit() {
    if (wakesOnCommit) {
      wake();
    }
  }

  private void wake() {
    if (!woken) {
      woken = true;
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    long pausedUntilNanos = System.nanoTime();
    long readAllAtNanos = pausedUntilNanos;
    while (!closed) {
      woken = false;
      turns.incrementAndGet();
      wakesOnCommit = true; // The round may miss a commit, and then find that it needs one.
      PoolRound round = new PoolRound(System.nanoTime(), pausedUntilNanos, readAllAtNanos);
      readAllAtNanos = round.readsAll() ? round.nowNanos() : readAllAtNanos;
      for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
        join(next);
      }
      serveAll(round);
      wakesOnCommit = round.repeatsOnCommit();
      if (round.delayedUpdates() > 0) {
        pausedUntilNanos = System.nanoTime() + pace.pauseNanos(round.delayedUpdates());
      }
      if (!woken) {
        LockSupport.parkNanos(this, round.nextNanos() - System.nanoTime());
      }
    }
  }

  private void join(Arrival arrival) {
    try {
      audiences
          .computeIfAbsent(
              arrival.selection,
              keys -> new PoolAudience(arrival.store, keys, loader, this::wake, this::onCommit))
          .add(arrival.watcher);
      watches.incrementAndGet();
    } catch (RuntimeException e) {
      arrival.watcher.fail(replies.explained(e));
    }
  }

  /** The oldest audiences come first, so the newest one gives way if the tables are too large. */
  private void serveAll(PoolRound round) {
    int remaining = 0;
    long used = 0;
    for (Iterator<PoolAudience> all = audiences.values().iterator(); all.hasNext(); ) {
      PoolAudience audience = all.next();
      serve(audience, round, BYTES_MAX - used);
      if (audience.watchers().isEmpty()) {
        audience.close();
        all.remove();
      } else {
        remaining += audience.watchers().size();
        used += audience.bytes();
      }
    }
    watches.set(remaining);
    bytes = used;
  }

  private void serve(PoolAudience audience, PoolRound round, long bytesMax) {
    try {
      audience.removeCancelled();
      audience.read(round);
      if (audience.bytes() <= bytesMax) {
        audience.serve(round);
      } else {
        audience.watchers().forEach(this::evict);
        audience.close();
      }
    } catch (RuntimeException e) {
      RuntimeException error = replies.explained(e);
      audience.watchers().forEach(watcher -> watcher.fail(error));
      audience.close();
    }
  }

  /** A stream cannot change its kind. One that has begun is ended, and its client returns. */
  private void evict(PoolWatcher watcher) {
    if (watcher.isNew()) {
      fallbacks.incrementAndGet();
      watcher.fallBack();
    } else {
      watcher.interrupt("the watched pools exceed this replica's memory for them");
    }
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
    Uninterruptibles.joinUninterruptibly(thread, 1, TimeUnit.SECONDS);
    loader.shutdownNow();
    boolean _ = Uninterruptibles.awaitTerminationUninterruptibly(loader, 1, TimeUnit.SECONDS);
  }
}
