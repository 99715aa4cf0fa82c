package dev.ordinal.placer.fit;

import dev.ordinal.journal.pool.PoolLabels;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.request.Size;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One pool or name, as a plan sees it: its committed state, what the present round has planned to
 * take, and what a search is trying. A plan never frees anything, so it errs only towards waiting.
 */
final class Stock {
  private static final long[] NO_NUMBERS = {};

  final Key key;

  /** The machines that it is, or lies under. Valid while {@link Pools} has this layout. */
  List<Machine> machines = List.of();

  long layout = -1;

  /** Whether it awaits {@link #settle}. */
  boolean isUnsettled;

  /** Whether its free capacity is kept for calls that return after a failover. */
  boolean isWithheld;

  /** The newest committed state; null if the key is not a pool with a capacity. */
  private @Nullable ResourcePool latest;

  private boolean exists;

  /** What {@link #latest} was when it was settled. */
  private @Nullable ResourcePool pool;

  private String[] names = {};
  private long[] used = NO_NUMBERS;
  private long[] tried = NO_NUMBERS;
  private long allocations;
  private int tries;
  private boolean isTaken;
  private boolean isReserved;
  private @Nullable Turnover turnover;

  /** How settling has changed it. */
  enum Change {
    NONE,
    USE,
    /** More of it is free. */
    GAIN,
    /** Its reservation has ended. */
    RELEASE,
    /** It is new or gone, or has another capacity, other labels, or was closed or opened. */
    SHAPE
  }

  Stock(Key key) {
    this.key = key;
  }

  /** Returns by how many its allocations have fallen. */
  long observe(KeyState state) {
    long before = latest == null ? 0 : latest.allocations();
    exists = state.exists();
    latest = state instanceof KeyState.Pool(var next) && !next.status().isName() ? next : null;
    return latest == null ? 0 : before - latest.allocations();
  }

  /** Follows each {@link #observe}. Returns whether the pool has just turned over. */
  boolean countEnds(long ended, long now) {
    if (latest != null && turnover == null) {
      turnover = new Turnover(latest.allocations(), now);
    }
    return ended > 0 && turnover != null && turnover.count(ended, allocations(), now);
  }

  boolean hasTurnedOverSince(long time) {
    return turnover != null && turnover.hasHappenedSince(time);
  }

  /** Replaces the plans with the committed state. */
  Change settle() {
    ResourcePool next = latest;
    Change change = changeTo(next);
    if (next != null && (pool == null || !pool.hasShapeOf(next))) {
      names = new String[next.dimensions()];
      Arrays.setAll(names, i -> next.name(i).intern());
      used = new long[names.length];
      tried = new long[names.length];
    }
    if (next != null) {
      Arrays.setAll(used, next::used);
    }
    pool = next;
    allocations = next == null ? 0 : next.allocations();
    isTaken = exists;
    isReserved = next != null && next.status().isReserved();
    isUnsettled = false;
    return change;
  }

  private Change changeTo(@Nullable ResourcePool next) {
    if (pool == null && next == null) {
      return isTaken == exists ? Change.NONE : exists ? Change.USE : Change.RELEASE;
    }
    if (pool == null
        || next == null
        || !pool.hasShapeOf(next)
        || pool.isClosed() != next.isClosed()
        || !pool.labels().equals(next.labels())) {
      return Change.SHAPE;
    }
    if (isReserved && !next.status().isReserved()) {
      return Change.RELEASE;
    }
    boolean isEqual =
        allocations == next.allocations() && !isReserved && !next.status().isReserved();
    for (int i = 0; i < used.length; i++) {
      if (next.used(i) < used[i]) {
        return Change.GAIN;
      }
      isEqual &= next.used(i) == used[i];
    }
    return isEqual ? Change.NONE : Change.USE;
  }

  boolean exists() {
    return exists;
  }

  boolean isPool() {
    return pool != null;
  }

  PoolLabels labels() {
    return pool == null ? PoolLabels.NONE : pool.labels();
  }

  long allocations() {
    return allocations + tries;
  }

  int tries() {
    return tries;
  }

  /** Whether a demand for nothing would be met. */
  boolean isUsable(Sight sight) {
    return pool != null
        && switch (sight.view()) {
          case FREE, UNRESERVED -> !pool.isClosed() && !isWithheld;
          case RESERVABLE -> !pool.isClosed() && (!isReserved || sight.lifts().test(key));
          case EMPTY -> true;
        };
  }

  /** What a usable pool offers of a dimension. */
  long available(String dimension, Sight sight) {
    int at = indexOf(dimension);
    if (at < 0 || pool == null) {
      return 0;
    }
    long all = pool.capacity(at) - tried[at];
    if (!sight.isOfPresent()) {
      return all;
    }
    boolean isLifted = isReserved && sight.lifts().test(key);
    return all - (used[at] - (isLifted ? pool.status().reserved().get(dimension) : 0));
  }

  boolean offers(Size size, Sight sight) {
    boolean offers = isUsable(sight);
    for (int i = 0; offers && i < size.names().size(); i++) {
      offers = available(size.names().get(i), sight) >= size.number(i);
    }
    return offers;
  }

  /** How often a usable pool offers {@code size}. */
  long timesOffered(Size size, Sight sight) {
    long times = Long.MAX_VALUE;
    for (int i = 0; i < size.names().size(); i++) {
      times = Math.min(times, Math.max(0, available(size.names().get(i), sight)) / size.number(i));
    }
    return times;
  }

  /** Whether it could be held as a name. A reserving call may wait for a name that is in use. */
  boolean offersName(Sight sight) {
    return tries == 0 && pool == null && (!sight.isOfPresent() || isNameFree(sight));
  }

  boolean isNameFree(Sight sight) {
    return !isTaken || sight.lifts().test(key);
  }

  /** The free amount of a dimension; negative if it is overcommitted. */
  long free(String dimension) {
    int at = indexOf(dimension);
    return at < 0 || pool == null ? 0 : pool.capacity(at) - tried[at] - used[at];
  }

  /** The mean of the free shares of its dimensions, from 0 to 1 unless it is overcommitted. */
  double freeShare() {
    double sum = 0;
    for (int i = 0; pool != null && i < names.length; i++) {
      sum += ((double) pool.capacity(i) - used[i] - tried[i]) / Math.max(1, pool.capacity(i));
    }
    return sum / Math.max(1, names.length);
  }

  /** The sum of the shares by which its reservation exceeds what is free. */
  double shortfall() {
    double sum = 0;
    for (int i = 0; pool != null && i < names.length; i++) {
      boolean isWanted = pool.status().reserved().get(names[i]) > 0;
      double excess = (double) pool.used(i) - pool.capacity(i);
      sum += isWanted && excess > 0 ? excess / Math.max(1, pool.capacity(i)) : 0;
    }
    return sum;
  }

  /** Adds a try, or with {@code sign} -1 takes it back. The pool must offer {@code size}. */
  void tryTaking(Size size, int sign) {
    tries += sign;
    for (int i = 0; i < size.names().size(); i++) {
      tried[indexOf(size.names().get(i))] += sign * size.number(i);
    }
  }

  /** Counts an allocation of the present round. */
  void plan(Size size, boolean reserves) {
    allocations++;
    isTaken = true;
    isReserved |= reserves;
    for (int i = 0; i < size.names().size(); i++) {
      int at = indexOf(size.names().get(i));
      used[at] += Math.min(size.number(i), Long.MAX_VALUE - used[at]);
    }
  }

  private int indexOf(String dimension) {
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(dimension)) {
        return i;
      }
    }
    return -1;
  }
}
