package dev.ordinal.server.read;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.server.replica.AppliedPosition;
import dev.ordinal.server.replica.StoreReplica;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue per contended key, which stops retry storms. Of all clients that read the same
 * version of a key, only one can commit a change. So clients may ask to have their reads answered
 * one at a time. Each gets a turn, which ends when the key changes or after a timeout.
 *
 * <p>This is not a lock. A client that does not queue can write the key at any time, and validation
 * alone guarantees correctness. docs/internals/storage.md describes the whole protocol.
 */
public final class HotKeyQueue {
  private static final long TURN_MILLIS_MAX = 1_000;

  private final SnapshotReader reader;
  private final AppliedPosition progress;
  private final ScheduledExecutorService timer;

  /** The waiting clients of each key that has a running turn. */
  private final Map<Key, Queue<Waiting>> queues = new HashMap<>();

  /** {@code timer} ends turns and waits; it runs only short tasks. */
  public HotKeyQueue(StoreReplica replica, ScheduledExecutorService timer) {
    this.reader = replica.journal().reader();
    this.progress = replica.progress();
    this.timer = timer;
  }

  /**
   * A client that asks for a turn.
   *
   * @param millis how long its turn may last
   * @param waitMax how long it can wait for its turn
   * @param isCancelled whether it has cancelled the read
   * @param answer runs once, when the turn begins or the wait times out; it may read the key, but
   *     must not block
   */
  public record Contender(
      long millis, Duration waitMax, BooleanSupplier isCancelled, Runnable answer) {}

  private record Waiting(Contender contender, Future<?> timeOut) {}

  public void enqueue(Key key, Contender contender) {
    synchronized (this) {
      Queue<Waiting> queue = queues.get(key);
      if (queue != null) {
        queue.add(
            new Waiting(
                contender,
                timer.schedule(
                    () -> timeOut(key, contender),
                    contender.waitMax().toNanos(),
                    TimeUnit.NANOSECONDS)));
        return;
      }
      queues.put(key, new ArrayDeque<>());
    }
    new Turn(key, contender).begin();
  }

  /** The number of clients that wait for a turn at {@code key}. */
  public synchronized int waiting(Key key) {
    Queue<Waiting> queue = queues.get(key);
    return queue == null ? 0 : queue.size();
  }

  private void timeOut(Key key, Contender contender) {
    boolean waited;
    synchronized (this) {
      Queue<Waiting> queue = queues.get(key);
      waited = queue != null && queue.removeIf(each -> each.contender().equals(contender));
    }
    if (waited) {
      contender.answer().run();
    }
  }

  private void next(Key key) {
    Contender next = takeNext(key);
    if (next != null) {
      new Turn(key, next).begin();
    }
  }

  /** Null: nobody waits. */
  private synchronized @Nullable Contender takeNext(Key key) {
    Queue<Waiting> queue = queues.getOrDefault(key, new ArrayDeque<>());
    for (Waiting next = queue.poll(); next != null; next = queue.poll()) {
      next.timeOut().cancel(false);
      if (!next.contender().isCancelled().getAsBoolean()) {
        return next.contender();
      }
    }
    queues.remove(key);
    return null;
  }

  /** The time in which one client reads the key and commits its change. */
  private final class Turn {
    private final Key key;
    private final Contender contender;
    private final AtomicBoolean over = new AtomicBoolean();
    private final Runnable check = this::check;

    /** The version that is to be changed; 0: the key does not exist. */
    private long version;

    private @Nullable Future<?> end;
    private volatile long awaited;

    Turn(Key key, Contender contender) {
      this.key = key;
      this.contender = contender;
    }

    void begin() {
      long order = progress.order();
      version = version(order);
      long millis = Math.clamp(contender.millis(), 1, TURN_MILLIS_MAX);
      end = timer.schedule(this::end, millis, TimeUnit.MILLISECONDS);
      contender.answer().run();
      awaitChange(order);
    }

    private long version(long order) {
      Version present = reader.get(key, order);
      return present == null ? 0 : present.order();
    }

    private void awaitChange(long order) {
      awaited = order + 1;
      progress.orders().whenReached(order + 1, check);
      if (over.get()) {
        progress.orders().forget(order + 1, check);
      }
    }

    private void check() {
      if (over.get()) {
        return;
      }
      long order = progress.order();
      if (version(order) == version) {
        awaitChange(order);
      } else {
        end();
      }
    }

    private void end() {
      if (over.compareAndSet(false, true)) {
        progress.orders().forget(awaited, check);
        if (end != null) {
          end.cancel(false);
        }
        next(key);
      }
    }
  }
}
