package dev.ordinal.engine.queue.plan;

import com.google.common.collect.Comparators;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The head of a queue tells other schedulers what waits there.
 *
 * @param work the first work of each shape, with the tasks of all work of that shape; the highest
 *     rank first
 * @param backfill as in {@link QueueSpec}
 * @param reserves whether its overdue work is certain to reserve, so that later work must not
 */
public record QueueHead(List<WaitingWork> work, boolean backfill, boolean reserves) {
  public static final QueueHead EMPTY = new QueueHead(List.of(), true);

  /** The shares of a queue divide this many entries. The smallest shapes behind them are added. */
  private static final int FIRST_SHAPES = 64;

  static final int SHAPES_MAX = 256;

  /** Work whose scheduler declines more instances with capacity is no rival of other work. */
  public static final int DECLINED_MAX = 100;

  public QueueHead {
    work = List.copyOf(work);
  }

  public QueueHead(List<WaitingWork> work, boolean backfill) {
    this(work, backfill, true);
  }

  boolean isOutrankedBy(Entitlement who) {
    return work.isEmpty() || who.outranks(work.getFirst().entitlement());
  }

  /** Returns how many of its first shapes each share gets into the head. */
  static int shapesOfEach(int shares) {
    return Math.ceilDiv(FIRST_SHAPES, Math.max(1, shares));
  }

  /** Returns the head of a queue with this work, which may be in any order. */
  public static QueueHead of(Collection<WaitingWork> all, boolean backfill) {
    Map<Shape, WaitingWork> byShape = new LinkedHashMap<>();
    all.forEach(each -> byShape.merge(each.shape(), each, QueueHead::merged));
    Map<String, List<WaitingWork>> byShare =
        byShape.values().stream()
            .sorted(QueueOrder.IN_SHARE)
            .collect(Collectors.groupingBy(WaitingWork::share, TreeMap::new, Collectors.toList()));
    return new QueueHead(
        byShare.values().stream()
            .flatMap(some -> firstAndSmallest(some, shapesOfEach(byShare.size())).stream())
            .sorted(QueueOrder.BY_RANK)
            .limit(SHAPES_MAX)
            .toList(),
        backfill);
  }

  private static WaitingWork merged(WaitingWork one, WaitingWork other) {
    return Comparators.min(one, other, QueueOrder.IN_SHARE)
        .withTasks((long) one.tasks() + other.tasks());
  }

  private static List<WaitingWork> firstAndSmallest(List<WaitingWork> inOrder, int first) {
    List<WaitingWork> chosen = new ArrayList<>();
    Resources least = Resources.UNLIMITED;
    for (WaitingWork next : inOrder) {
      if (chosen.size() < first || !least.fitsIn(next.shape().amount())) {
        chosen.add(next);
        least = least.min(next.shape().amount());
      }
    }
    return chosen;
  }
}
