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
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;

/**
 * The thread that sends updates to the watches of pools. It is not that of the other subscribers,
 * which pauses to batch their records: a scheduler waits for its update. A second thread reads the
 * initial state of a new selection, so that no watch waits for another one's load.
 *
 * <p>After an answer, the connection's event loop usually builds the update itself. Both then leave
 * in one write to the socket, so a placement is one round trip.
 */
public final class PoolFeed implements AutoCloseable {
  /**
   * Of all tables together: about 80,000 pools with three dimensions. An update is smaller than its
   * table, so this also keeps it below the largest message that clients accept.
   */
  public static final long BYTES_MAX = 32L << 20;

  private final MessagePace pace;
  private final Replies replies;
  private final Queue<Arrival> arrivals = new ConcurrentLinkedQueue<>();

  /**
   * Guards the audiences and their watchers. It is not reentrant, because ending a watch answers
   * its connection, which would serve other watches in the middle of a round.
   */
  private final Lock lock = new StampedLock().asWriteLock();

  private final Map<Selection, PoolAudience> audiences = new LinkedHashMap<>();
  private final AtomicInteger watches = new AtomicInteger();
  private final AtomicLong fallbacks = new AtomicLong();
  private final AtomicLong turns = new AtomicLong();
  private final ExecutorService loader =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("pool-load").daemon().factory());
  private final Thread thread;
  private long pausedUntilNanos = System.nanoTime();
  private long readAllAtNanos = pausedUntilNanos;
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

  public Thread thread() {
    return thread;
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
    while (!closed) {
      woken = false;
      turns.incrementAndGet();
      long nextNanos;
      lock.lock();
      try {
        nextNanos = serveRound();
      } finally {
        lock.unlock();
      }
      if (!woken) {
        LockSupport.parkNanos(this, nextNanos - System.nanoTime());
      }
    }
  }

  /** Returns the time of the next round. */
  private long serveRound() {
    wakesOnCommit = true; // The round may miss a commit, and then find that it needs one.
    PoolRound round = new PoolRound(System.nanoTime(), pausedUntilNanos, readAllAtNanos);
    readAllAtNanos = round.readsAll() ? round.nowNanos() : readAllAtNanos;
    // An event loop may have closed an audience since the last round. Nobody may join it.
    audiences.values().removeIf(audience -> audience.watchers().isEmpty());
    for (Arrival next = arrivals.poll(); next != null; next = arrivals.poll()) {
      join(next);
    }
    serveAll(round);
    wakesOnCommit = round.repeatsOnCommit();
    if (round.delayedUpdates() > 0) {
      pausedUntilNanos = System.nanoTime() + pace.pauseNanos(round.delayedUpdates());
    }
    return round.nextNanos();
  }

  private void join(Arrival arrival) {
    PoolWatcher watcher = arrival.watcher;
    try {
      PoolAudience audience =
          audiences.computeIfAbsent(
              arrival.selection,
              keys -> new PoolAudience(arrival.store, keys, loader, this::wake, this::onCommit));
      audience.add(watcher);
      watcher.listen(() -> serveAfterAnswer(audience, watcher));
      watches.incrementAndGet();
    } catch (RuntimeException e) {
      watcher.fail(replies.explained(e));
    }
  }

  /** Runs on an event loop, so it leaves the work to a round rather than wait for the lock. */
  private void serveAfterAnswer(PoolAudience audience, PoolWatcher watcher) {
    boolean isServed = false;
    if (lock.tryLock()) {
      try {
        isServed = watcher.isClosed() || audience.serveQuickly(watcher);
      } catch (RuntimeException e) {
        fail(audience, e);
      } finally {
        lock.unlock();
      }
    }
    if (!isServed) {
      wake();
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
      fail(audience, e);
    }
  }

  private void fail(PoolAudience audience, RuntimeException cause) {
    RuntimeException error = replies.explained(cause);
    audience.watchers().forEach(watcher -> watcher.fail(error));
    audience.close();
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
