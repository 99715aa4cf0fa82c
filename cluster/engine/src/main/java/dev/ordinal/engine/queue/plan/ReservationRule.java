package dev.ordinal.engine.queue.plan;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides which waiting work reserves the capacity of running tasks. That is the first work that
 * has waited for the patience: one piece for the cluster's capacity, and one for each ceiling. Work
 * of another share reserves too if it can use instances that the earlier work cannot. An object
 * gets the turns of one pass, in their order.
 */
public final class ReservationRule {
  /** Work keeps its reservation when that of another share or rank passes it, up to this many. */
  private static final int HOLDERS_MAX = 16;

  private static final String CAPACITY = "";

  private final ClusterView view;
  private final QueueSpec queue;
  private final Rivals rivals;

  /** Holds the work that has reserved, by {@link #limitOf}. */
  private final ListMultimap<String, WaitingWork> reserved = ArrayListMultimap.create();

  /** Holds the work that is too young to reserve, by {@link #limitOf}. */
  private final ListMultimap<String, WaitingWork> young = ArrayListMultimap.create();

  /** Holds the result of {@link #rivalGoesFirst} for the first work of each shape. */
  private final Map<Shape, Boolean> behindRival = new HashMap<>();

  /** Holds the instances on which a shape would not fit even if they were empty. */
  private final Map<Shape, List<Instance>> unsuitable = new HashMap<>();

  public ReservationRule(ClusterView view, QueueSpec queue) {
    this.view = view;
    this.queue = queue;
    this.rivals = new Rivals(view);
  }

  /** Returns the share at whose ceiling the work waits, or {@link #CAPACITY}. */
  private static String limitOf(Turn turn) {
    return turn.shortage() == Turn.Shortage.QUOTA ? turn.work().share() : CAPACITY;
  }

  /**
   * Returns whether the work leaves a lower rank's reservation to a rival, which comes first and is
   * about to pass it.
   */
  public boolean yieldsToRival(Turn turn) {
    WaitingWork work = turn.work();
    return view.reservations().waitingBelow(work.entitlement()).findAny().isPresent()
        && Optional.ofNullable(rivals.startsBefore(work, Rivals.Launches.NONE))
            .map(rivals::waitFor)
            .isPresent();
  }

  /** Returns what the work of the next turn may do to get capacity. */
  public PreemptionOptions optionsFor(Turn turn) {
    WaitingWork work = turn.work();
    String limit = limitOf(turn);
    if (!view.isOverdue(work)) {
      young.put(limit, work);
    }

    boolean waits =
        view.isOverdue(work)
            && reserved.get(limit).stream()
                .noneMatch(
                    each -> each.share().equals(work.share()) || needsInstancesOf(each, work))
            && young.get(limit).stream().noneMatch(each -> goesFirst(each, work))
            && holders() < HOLDERS_MAX
            && !(limit.equals(CAPACITY)
                && behindRival.computeIfAbsent(work.shape(), _ -> rivalGoesFirst(work)));
    return new PreemptionOptions(queue.scope(view), waits);
  }

  /**
   * Returns whether earlier work keeps later work from reserving. A higher rank need not, because
   * it passes the reservation. Young work does so unless it is smaller, and could starve the other.
   */
  private boolean goesFirst(WaitingWork earlier, WaitingWork later) {
    return !earlier.entitlement().outranks(later.entitlement())
        && (view.isOverdue(earlier) || later.shape().amount().fitsIn(earlier.shape().amount()));
  }

  /** Returns whether later work has no place without the instances that earlier work can use. */
  private boolean needsInstancesOf(WaitingWork earlier, WaitingWork later) {
    return !later
        .shape()
        .gang()
        .fitsAmong(
            unsuitable.computeIfAbsent(
                earlier.shape(),
                shape -> view.emptied().stream().filter(Predicate.not(shape::fits)).toList()));
  }

  /** A rival counts only if waiting can give it capacity. */
  private boolean rivalGoesFirst(WaitingWork work) {

    return rivals
        .aheadOf(work)
        .filter(each -> goesFirst(each, work) && view.refusal(each, Resources.NONE).isEmpty())
        .filter(each -> needsInstancesOf(each, work))
        .anyMatch(each -> each.shape().gang().fitsAmong(view.vacated()));
  }

  private long holders() {
    return queue.holders(view.reservations()).stream()
        .filter(owner ->
            view.reservations().of(owner).stream()
                .anyMatch(each -> each.waits() && !each.slots().isEmpty()))
        .count();
  }

  /** Notes that the work of this turn has a waiting reservation. */
  public void hasReserved(Turn turn) {
    reserved.put(limitOf(turn), turn.work());
  }

  /**
   * Returns whether the work gives up its waiting reservations, because earlier work on the same
   * terms has reserved. It keeps them while it may be passing a lower rank.
   */
  public boolean mustRelease(Turn turn) {
    Entitlement who = turn.work().entitlement();
    return reserved.get(limitOf(turn)).stream().anyMatch(each -> each.entitlement().equals(who))
        && view.reservations().waitingBelow(who).findAny().isEmpty();
  }
}
