package dev.ordinal.journal.outcome;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a group was refused: the first failed check, of the last alternative if there are several.
 * {@code order} and {@code session} identify the conflicting transaction; session 0 means none. A
 * shortfall is unsigned and above 0.
 */
public sealed interface Refusal {
  /** The explanation that clients show. */
  default String text() {
    return RefusalText.of(this);
  }

  /** A conflict with a committed write. It is final: no later state can undo it. */
  sealed interface Conflict extends Refusal {
    long order();

    long session();
  }

  /** A key that was read was written since. */
  record Written(Key key, long order, long session) implements Conflict {}

  /** A key that was read was deleted since. */
  record Deleted(Key key, long order, long session) implements Conflict {}

  /** Something in a range that was read changed since. */
  record Phantom(KeyRange range, long order, long session) implements Conflict {}

  /**
   * Mode JOURNAL: something committed since. AFTER_PREVIOUS: that, or the transaction before did
   * not commit.
   */
  record JournalMoved(long order, long session) implements Conflict {}

  /**
   * A counter at {@code present} would exceed its bounds by {@code shortfall}, now or when claims
   * are released.
   */
  record Bound(Key key, long shortfall, long present) implements Refusal {}

  /** A guard on existence or on a value does not hold, or an update names a missing key. */
  record GuardFailed(Key key) implements Refusal {}

  /** A counter at {@code present} is {@code shortfall} off what a guard asks for. */
  record CounterGuardFailed(Key key, long shortfall, long present) implements Refusal {}

  /** An add, claim, set-bounds or counter guard names a key that is missing or not a counter. */
  record NotACounter(Key key) implements Refusal {}

  /** Put on a counter. */
  record IsACounter(Key key) implements Refusal {}

  /** Create-counter on a key that exists. */
  record CounterExists(Key key) implements Refusal {}

  /**
   * The bounds are empty or exclude {@code value}, the counter's initial or current value, now or
   * when claims are released.
   */
  record OutOfBounds(Key key, long value) implements Refusal {}

  /** A guard, a put or a claim asks for a lease that has ended or never was. */
  record LeaseEnded(long lease) implements Refusal {}

  /**
   * The lease has reached its limit of keys, or its claim would overflow. Lease 0 means that the
   * store has reached its limit for all leases.
   */
  record LeaseFull(long lease) implements Refusal {}

  /**
   * A delete-range matches more keys than one transaction may write, or a condition would read more
   * than it may. If the values that updates keep are too large, the range is the last one's key.
   */
  record RangeTooLarge(KeyRange range) implements Refusal {}

  /**
   * A problem with a pool. {@code PoolProblem} in transaction.proto says what the numbers mean.
   *
   * @param dimension empty, with a shortfall of 0, if the problem is not about one
   * @param unmet null unless a demand has failed, and always below feature level 0.8
   * @param holders some rows of a pool that is in use; none below feature level 0.8
   */
  record OnPool(
      Key key,
      PoolProblem problem,
      String dimension,
      long shortfall,
      long present,
      @Nullable UnmetDemand unmet,
      List<Key> holders)
      implements Refusal {
    public OnPool {
      holders = List.copyOf(holders);
    }

    /** A problem that names no demand and no holders. */
    public OnPool(Key key, PoolProblem problem, String dimension, long shortfall, long present) {
      this(key, problem, dimension, shortfall, present, null, List.of());
    }

    /** A problem without numbers. */
    public OnPool(Key key, PoolProblem problem) {
      this(key, problem, "", 0, 0);
    }

    public OnPool withUnmet(UnmetDemand demand) {
      return new OnPool(key, problem, dimension, shortfall, present, demand, holders);
    }

    public OnPool withHolders(List<Key> rows) {
      return new OnPool(key, problem, dimension, shortfall, present, unmet, rows);
    }

    /** The bytes of all its keys. */
    public long keyBytes() {
      long holderBytes = holders.stream().mapToLong(Key::length).sum();
      return holderBytes + key.length() + (unmet == null ? 0 : unmet.row().length());
    }
  }
}
