package dev.ordinal.client.internal.read;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Transaction;
import dev.ordinal.proto.store.v1.Turn;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Recognises an application's own read-modify-write loop on a hot key, and lets its reads queue for
 * a turn, as those of {@code transact} do. Thread-safe.
 *
 * <p>A turn delays other clients if no write follows, so the evidence must be strong: a write of
 * the key conflicted, the application read the key again, and that write conflicted too. From then
 * on, each outcome lets one prompt read of the key queue.
 */
public final class RetryLoops {
  private static final int KEYS_MAX = 64;

  /** A writer that never reads must not save up turns without bound. */
  static final int TURNS_DUE_MAX = 64;

  /** A later read is no retry. */
  static final long RETRY_NANOS_MAX = 100_000_000;

  private final LongSupplier nanoClock;
  private final Map<ByteString, Loop> loops = new LinkedHashMap<>();

  /** These avoid the lock for clients without conflicts, and for those without turns. */
  private volatile boolean empty = true;

  private volatile boolean tookTurn;

  /** The attempts on one key, of all threads of this client. */
  private static final class Loop {
    /** The write that won the first conflict. */
    private final OrderId lostTo;

    private long lastOutcomeNanos;

    /** The recent duration of a commit. It falls slowly, because many refusals come at once. */
    private long commitNanos;

    /** Reads that may queue. */
    private int turnsDue;

    /** Reads that have queued. A commit that follows one lets the next read queue. */
    private int turnsTaken;

    Loop(OrderId lostTo) {
      this.lostTo = lostTo;
    }

    void answered(long sentNanos, long nowNanos) {
      lastOutcomeNanos = nowNanos;
      commitNanos = Math.max(nowNanos - sentNanos, commitNanos - commitNanos / 4);
    }
  }

  public RetryLoops(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Call it before the application learns the outcome of a commit that began at {@code sentNanos}.
   */
  public void ended(Transaction transaction, Outcome outcome, long sentNanos) {
    if (outcome instanceof Outcome.Refused refused) {
      for (Refusal refusal : refused.refusals()) {
        Key key = refusal.key().orElse(null);
        if (refusal.reason() instanceof RefusalReason.Conflict conflict
            && key != null
            && writes(transaction, key)) {
          conflicted(
              key, transaction.readOrder().orElse(OrderId.NONE), conflict.order(), sentNanos);
          return;
        }
      }
    } else if (tookTurn && outcome instanceof Outcome.Committed) {
      committed(transaction, sentNanos);
    }
  }

  private synchronized void conflicted(Key key, OrderId readAt, OrderId winner, long sentNanos) {
    dropStale();
    Loop loop = loops.get(Internals.bytes(key));
    if (loop == null) {
      loop = new Loop(winner);
      loops.put(Internals.bytes(key), loop);
      if (loops.size() > KEYS_MAX) {
        loops.remove(loops.keySet().iterator().next());
      }
      empty = false;
    } else if (!readAt.isBefore(loop.lostTo)) {
      loop.turnsDue = Math.min(loop.turnsDue + 1, TURNS_DUE_MAX);
    }
    loop.answered(sentNanos, nanoClock.getAsLong());
  }

  private synchronized void committed(Transaction transaction, long sentNanos) {
    for (Key key : ViewReads.keysOf(transaction)) {
      Loop loop = loops.get(Internals.bytes(key));
      if (loop != null && loop.turnsTaken > 0 && writes(transaction, key)) {
        loop.turnsTaken--;
        loop.turnsDue++;
        loop.answered(sentNanos, nanoClock.getAsLong());
      }
    }
  }

  private static boolean writes(Transaction transaction, Key key) {
    for (Group group : transaction.groups()) {
      for (Alternative alternative : group.alternatives()) {
        for (Operation operation : alternative.operations()) {
          if (operation.key().equals(key)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** The turn to request with a read of {@code keys}; null if the read is no expected retry. */
  @Nullable Turn takeTurn(Collection<ByteString> keys) {
    return empty || keys.size() > ContendedKeys.READ_MAX ? null : take(keys);
  }

  private synchronized @Nullable Turn take(Collection<ByteString> keys) {
    dropStale();
    for (ByteString key : keys) {
      Loop loop = loops.get(key);
      if (loop == null) {
        continue;
      }
      if (loop.turnsDue == 0) {
        loop.turnsTaken = Math.max(0, loop.turnsTaken - 1); // more reads than writes
      } else {
        loop.turnsDue--;
        loop.turnsTaken++;
        tookTurn = true;
        // An attempt is a read and a commit. The bound is for commits that an election delayed.
        long attemptNanos = Math.min(2 * loop.commitNanos, RETRY_NANOS_MAX);
        return ContendedKeys.turnFor(key, Duration.ofNanos(attemptNanos));
      }
    }
    return null;
  }

  private void dropStale() {
    long now = nanoClock.getAsLong();
    loops.values().removeIf(loop -> now - loop.lastOutcomeNanos > RETRY_NANOS_MAX);
    empty = loops.isEmpty();
    tookTurn &= !empty;
  }
}
