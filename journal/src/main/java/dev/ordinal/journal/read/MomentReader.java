package dev.ordinal.journal.read;

import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.StateView;
import java.util.OptionalLong;

/**
 * Translates between order IDs and wall-clock times, as of one head. Times are milliseconds since
 * 1970 UTC, and 0 is none. Its methods may read the disk, and throw {@link NotRetained} if the
 * floor has passed a record that they need.
 */
public final class MomentReader {
  private final StateView store;
  private final Head head;

  public MomentReader(StateView store) {
    this.store = store;
    this.head = store.head();
  }

  public long floor() {
    return head.retention().floor();
  }

  public long lastOrder() {
    return head.order().order();
  }

  /** The time of {@code order}, which must not be beyond {@link #lastOrder}. */
  public long timeOf(long order) {
    if (order < floor()) {
      throw new NotRetained(order, floor(), lastOrder());
    }
    if (order == lastOrder()) {
      return head.times().lastMillis();
    }
    return order == floor()
        ? head.times().floorMillis()
        : store.recordsAfter(order - 1, 1).getFirst().origin().stamp().timeMillis();
  }

  /** The last retained order ID whose time is at or before {@code millis}; empty if none is. */
  public OptionalLong orderAt(long millis) {
    return head.times().search(millis, floor(), lastOrder(), this::timeOf);
  }
}
