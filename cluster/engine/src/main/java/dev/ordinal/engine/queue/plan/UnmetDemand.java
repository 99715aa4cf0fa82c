package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.Planner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds up what waits in a cluster, by cause. It lets the work take its share's ceiling and the free
 * capacity in the order of rank, so only what would start on a further instance lacks capacity.
 */
public final class UnmetDemand {
  private final SharingPolicy policy;
  private final Function<String, Resources> usage;
  private final Planner planner;
  private final Map<String, Resources> charged = new TreeMap<>();
  private final Set<Shape> withoutRoom = new LinkedHashSet<>();
  private final Map<Cause, Sum> sums = new EnumMap<>(Cause.class);

  /** Why tasks wait. */
  public enum Cause {
    /** More instances like the present ones would start them. */
    ROOM,
    /** One of them would fit no present instance, even an empty one. */
    NEVER_FITS,
    CEILING,
    PAUSED,
    /** They wait for other jobs, or pause after a failure. */
    HELD,
    /** They have capacity, and wait for their turn or for their scheduler. */
    SCHEDULER
  }

  /** This many tasks of one shape wait. Their {@code owner} is as in {@link WaitingWork}. */
  public record Tasks(String owner, Shape shape, int count, boolean isHeld) {
    public static Tasks of(WaitingWork work) {
      return new Tasks(work.owner(), work.shape(), work.tasks(), false);
    }
  }

  /** A number of tasks, and what they need together. */
  public record Sum(long tasks, Resources amount) {}

  /** {@code usage} tells what a share has now, and {@code planner} gets the tasks that fit. */
  public UnmetDemand(SharingPolicy policy, Function<String, Resources> usage, Planner planner) {
    this.policy = policy;
    this.usage = usage;
    this.planner = planner;
    Stream.of(Cause.values()).forEach(cause -> sums.put(cause, new Sum(0, Resources.NONE)));
  }

  /** Returns a sum for every cause. Call it once. */
  public Map<Cause, Sum> of(List<Tasks> waiting, Predicate<Shape> neverFits) {
    List<Tasks> tooLarge = new ArrayList<>();
    for (Tasks each :
        waiting.stream()
            .filter(any -> any.count > 0)
            .sorted(Comparator.comparingInt(any -> -any.shape.entitlement().precedence()))
            .toList()) {
      if (each.isHeld) {
        add(Cause.HELD, each.shape, each.count);
      } else if (policy.isPaused(each.shape.entitlement().scheduler())) {
        add(Cause.PAUSED, each.shape, each.count);
      } else if (neverFits.test(each.shape)) {
        tooLarge.add(each);
      } else {
        int allowed = charge(each);
        int placed = place(each.shape, allowed);
        add(Cause.SCHEDULER, each.shape, placed);
        add(Cause.ROOM, each.shape, allowed - placed);
      }
    }
    tooLarge.forEach(each -> add(Cause.NEVER_FITS, each.shape, charge(each)));
    return sums;
  }

  /** Returns how many of the tasks their ceiling allows, and counts the others. */
  private int charge(Tasks tasks) {
    Shape shape = tasks.shape;
    Resources used = charged.computeIfAbsent(shape.share(), usage);
    long starts = Math.min(tasks.count, policy.quota(shape.share()).roomFor(used, shape.amount()));
    int allowed = (int) Math.min(tasks.count, starts * shape.together());
    charged.put(shape.share(), used.plus(Resources.of(shape.need()).times(allowed)));
    add(Cause.CEILING, shape, tasks.count - allowed);
    return allowed;
  }

  private int place(Shape shape, int count) {
    int placed = 0;
    while (placed < count && !withoutRoom.contains(shape)) {
      if (start(shape)) {
        placed += shape.together();
      } else {
        withoutRoom.add(shape);
      }
    }
    return Math.min(placed, count);
  }

  private boolean start(Shape shape) {
    if (shape.together() == 1) {
      return planner
          .tryPlace(shape.need(), shape.rules(), planner.choice(shape.rules()))
          .isPresent();
    }
    List<String> places = shape.gang().firstFit(planner.fleet().instances());
    for (String id : places) {
      var _ = planner.placeOn(id, shape.need(), shape.rules());
    }
    return !places.isEmpty();
  }

  private void add(Cause cause, Shape shape, int count) {
    sums.merge(
        cause,
        new Sum(count, Resources.of(shape.need()).times(count)),
        (one, other) -> new Sum(one.tasks + other.tasks, one.amount.plus(other.amount)));
  }
}
