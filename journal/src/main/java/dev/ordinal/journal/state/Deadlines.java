package dev.ordinal.journal.state;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * A queue of expiry times on the replicated clock. A renewal counts from the first tick after it,
 * because the clock may lag until then. In between, the deadline is {@link #UNSETTLED}. So nothing
 * expires before its full time to live has passed. Each lease or session also stores its own
 * deadline.
 */
final class Deadlines {
  /** The deadline of an entry that was renewed since the last tick. */
  static final long UNSETTLED = 0;

  private final NavigableSet<Due> settled =
      new TreeSet<>(Comparator.comparingLong(Due::millis).thenComparingLong(Due::id));
  private final NavigableSet<Long> unsettled = new TreeSet<>();

  private record Due(long millis, long id) {}

  void add(long id, long deadline) {
    if (deadline == UNSETTLED) {
      unsettled.add(id);
    } else {
      settled.add(new Due(deadline, id));
    }
  }

  /** {@code deadline} must be what it was added with. */
  void remove(long id, long deadline) {
    if (deadline == UNSETTLED) {
      unsettled.remove(id);
    } else {
      settled.remove(new Due(deadline, id));
    }
  }

  /** Removes and returns the IDs that were renewed since the last tick, ascending. */
  List<Long> takeUnsettled() {
    List<Long> ids = List.copyOf(unsettled);
    unsettled.clear();
    return ids;
  }

  int unsettledCount() {
    return unsettled.size();
  }

  /** The first deadline; {@link Long#MAX_VALUE} if there is none. */
  long first() {
    return settled.isEmpty() ? Long.MAX_VALUE : settled.first().millis();
  }

  /** The ID with the first deadline. There must be one. */
  long firstId() {
    return settled.first().id();
  }
}
