package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Holds the work that victims lose, by their rank. Any loss of a higher rank outweighs all losses
 * of lower ones.
 *
 * @param losses without zeros
 */
record Cost(NavigableMap<Long, Long> losses) implements Comparable<Cost> {

  static final Cost NONE = new Cost(Collections.emptyNavigableMap());

  /** A start counts as this much run time, so the size of a new task matters too. */
  private static final long START_SECONDS = 60;

  /** Sizes count in billionths of the cluster. */
  private static final double WHOLE_CLUSTER = 1e9;

  /** Returns the smallest cost of this rank. */
  static Cost least(Entitlement who) {
    return of(who, 1);
  }

  /** Returns what a task loses: its dominant share of the capacity, times its age. */
  static Cost ofStopping(Allocation task, Resources capacity, Moment now) {
    long size = Math.max(1, Math.round(task.slot().amount().partOf(capacity) * WHOLE_CLUSTER));
    return of(task.entitlement(), size * (START_SECONDS + task.ageSeconds(now)));
  }

  private static Cost of(Entitlement who, long loss) {
    return new Cost(
        ImmutableSortedMap.of(((long) who.precedence() << Integer.SIZE) + who.priority(), loss));
  }

  long highestRank() {
    return losses.isEmpty() ? Long.MIN_VALUE : losses.lastKey();
  }

  boolean isBelow(Cost other) {
    return compareTo(other) < 0;
  }

  Cost plus(Cost other) {
    return adding(other, 1);
  }

  Cost minus(Cost other) {
    return adding(other, -1);
  }

  private Cost adding(Cost other, int sign) {
    NavigableMap<Long, Long> sum = new TreeMap<>(losses);
    other.losses.forEach((rank, loss) -> sum.merge(rank, sign * loss, Long::sum));
    sum.values().removeIf(loss -> loss == 0);
    return new Cost(sum);
  }

  Cost dividedBy(int parts) {
    NavigableMap<Long, Long> part = new TreeMap<>(losses);
    part.replaceAll((_, loss) -> Long.signum(loss) * Math.ceilDiv(Math.abs(loss), parts));
    return new Cost(part);
  }

  @Override
  public int compareTo(Cost other) {
    long rank = Math.max(highestRank(), other.highestRank());
    int order = Long.compare(losses.getOrDefault(rank, 0L), other.losses.getOrDefault(rank, 0L));
    return order != 0 || losses.isEmpty() ? order : below(rank).compareTo(other.below(rank));
  }

  private Cost below(long rank) {
    return new Cost(losses.headMap(rank, false));
  }
}
