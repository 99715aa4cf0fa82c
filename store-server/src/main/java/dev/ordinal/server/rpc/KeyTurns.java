package dev.ordinal.server.rpc;

import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.server.replica.Progress;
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
 * Answers those who read a key in order to change it one at a time, in the order in which they
 * came: of all who read the same version only one can commit. A turn ends when the key has changed,
 * or when it has lasted for too long. It locks nothing.
 */
final class KeyTurns {
  private static final long MILLIS_MAX = 1_000;

  private final SnapshotReader reader;
  private final Progress progress;
  private final ScheduledExecutorService timer;

  /** Who waits, for each key that somebody has the turn for. */
  private final Map<Key, Queue<Waiting>> lines = new HashMap<>();

  /**
   * @param timer for short tasks
   */
  KeyTurns(StoreReplica replica, ScheduledExecutorService timer) {
    this.reader = replica.journal().reader();
    this.progress = replica.progress();
    this.timer = timer;
  }

  /**
   * Who asks for a turn.
   *
   * @param millis how long the turn may last
   * @param patience how long the asker can wait for it
   * @param hasLeft whether nobody is there any more
   * @param answer run once, when the turn has come or patience has ended; may read the key, but
   *     must not wait for anything else
   */
  record Asker(long millis, Duration patience, BooleanSupplier hasLeft, Runnable answer) {}

  private record Waiting(Asker asker, Future<?> giveUp) {}

  void ask(Key key, Asker asker) {
    synchronized (this) {
      Queue<Waiting> line = lines.get(key);
      if (line != null) {
        line.add(
            new Waiting(
                asker,
                timer.schedule(
                    () -> giveUp(key, asker), asker.patience().toNanos(), TimeUnit.NANOSECONDS)));
        return;
      }
      lines.put(key, new ArrayDeque<>());
    }
    new Turn(key, asker).begin();
  }

  private void giveUp(Key key, Asker asker) {
    boolean waited;
    synchronized (this) {
      Queue<Waiting> line = lines.get(key);
      waited = line != null && line.removeIf(each -> each.asker().equals(asker));
    }
    if (waited) {
      asker.answer().run();
    }
  }

  private void next(Key key) {
    Asker next = takeNext(key);
    if (next != null) {
      new Turn(key, next).begin();
    }
  }

  /** Null: nobody waits. */
  private synchronized @Nullable Asker takeNext(Key key) {
    Queue<Waiting> line = lines.getOrDefault(key, new ArrayDeque<>());
    for (Waiting next = line.poll(); next != null; next = line.poll()) {
      next.giveUp().cancel(false);
      if (!next.asker().hasLeft().getAsBoolean()) {
        return next.asker();
      }
    }
    lines.remove(key);
    return null;
  }

  /** Somebody may change a key. */
  private final class Turn {
    private final Key key;
    private final Asker asker;
    private final AtomicBoolean over = new AtomicBoolean();
    private final Runnable look = this::look;

    /** The version that is to be changed; 0: the key does not exist. */
    private long version;

    private @Nullable Future<?> end;
    private volatile long awaited;

    Turn(Key key, Asker asker) {
      this.key = key;
      this.asker = asker;
    }

    void begin() {
      long order = progress.order();
      version = version(order);
      long millis = Math.clamp(asker.millis(), 1, MILLIS_MAX);
      end = timer.schedule(this::end, millis, TimeUnit.MILLISECONDS);
      asker.answer().run();
      awaitChange(order);
    }

    private long version(long order) {
      Version present = reader.get(key, order);
      return present == null ? 0 : present.order();
    }

    private void awaitChange(long order) {
      awaited = order + 1;
      progress.orders().whenReached(order + 1, look);
      if (over.get()) {
        progress.orders().forget(order + 1, look);
      }
    }

    private void look() {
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
        progress.orders().forget(awaited, look);
        if (end != null) {
          end.cancel(false);
        }
        next(key);
      }
    }
  }
}
