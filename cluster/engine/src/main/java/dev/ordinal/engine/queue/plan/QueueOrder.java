package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import java.util.Comparator;
import java.util.function.Function;

/**
 * This is the order of all waiting work. The highest rank goes first, then the share with the least
 * load, then the oldest work.
 *
 * @param planned gives what a share gets by launches that the view lacks
 */
record QueueOrder(ClusterView view, Function<String, Resources> planned)
    implements Comparator<WaitingWork> {
  static final Comparator<WaitingWork> BY_RANK =
      Comparator.comparing(WaitingWork::entitlement, Entitlement.BY_RANK.reversed());

  private static final Comparator<WaitingWork> BY_AGE =
      Comparator.comparingLong((WaitingWork each) -> each.arrival().since().millis())
          .thenComparingLong(each -> each.arrival().sequence())
          .thenComparing(WaitingWork::owner);

  /** The order within a share does not depend on what runs. */
  static final Comparator<WaitingWork> IN_SHARE =
      BY_RANK
          .thenComparingLong(each -> -(long) each.arrival().priorityInShare())
          .thenComparing(BY_AGE);

  /** A priority in a share can pass older work of that share only, so do not sort by this. */
  @Override
  public int compare(WaitingWork one, WaitingWork other) {
    if (one.share().equals(other.share())) {
      return IN_SHARE.compare(one, other);
    }

    int order = BY_RANK.compare(one, other);
    order = order != 0 ? order : Double.compare(load(one), load(other));
    return order != 0 ? order : BY_AGE.compare(one, other);
  }

  boolean isAhead(WaitingWork one, WaitingWork other) {
    return compare(one, other) < 0;
  }

  private double load(WaitingWork work) {
    return view.load(work.share(), planned.apply(work.share()));
  }
}
