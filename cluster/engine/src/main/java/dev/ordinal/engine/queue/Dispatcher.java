package dev.ordinal.engine.queue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.QueuePlanner;
import dev.ordinal.engine.queue.plan.QueueSpec;
import dev.ordinal.engine.queue.plan.ReservationRule;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A dispatcher serves the queue of one scheduler in one cluster. It has work started in its order,
 * reserves and preempts for the rest, and publishes the queue's head. A scheduler keeps it between
 * its passes. For one thread.
 */
public final class Dispatcher {
  /** A pass starts about this many tasks. Then new work and other clusters get their turn. */
  public static final int STARTS_MAX = 1_000;

  /**
   * A policy reserves or preempts for at most this many starts of each rank and share at a time.
   */
  private static final int REQUESTS_MAX = 100;

  private final ClusterStore store;
  private final InstantSource clock;
  private final RandomGenerator chance;
  private final String cluster;
  private final Preemption preemption;
  private final HeadPublisher publisher;

  /** The view of the last {@link #reserve}. Many services ask on the same catalog. */
  private @Nullable CatalogView lastView;

  /** Whether the work that was last due to reserve has done so. */
  private boolean expectsReservations;

  /** Null if the last pass has acted, or had rivals. */
  private @Nullable Standstill standstill;

  /** Through this order ID, only its own renewals have changed the catalog of the last pass. */
  private long unchangedThrough;

  /** Gives the request for all tasks that some work still lacks, if it lacks any. */
  public interface Requests {
    Optional<PreemptionRequest> of(WaitingWork work);

    /** Returns the IDs of the tasks and reservations that this work must not preempt. */
    default Set<String> sparedBy(WaitingWork work) {
      return Set.of();
    }
  }

  /** Commits the starts of turns, and takes the started tasks out of the backlog. */
  public interface Starter {
    /**
     * Returns when the catalog shows the outcome.
     *
     * @param isFixed whether a task must wait if its place is taken, as other capacity may be a
     *     rival's
     */
    void start(List<Turn> turns, boolean isFixed);
  }

  public Dispatcher(
      ClusterStore store,
      InstantSource clock,
      RandomGenerator chance,
      String cluster,
      String scheduler) {
    this.store = store;
    this.clock = clock;
    this.chance = chance;
    this.cluster = cluster;
    this.preemption = new Preemption(store, clock, cluster);
    this.publisher = new HeadPublisher(store, cluster, scheduler);
  }

  /** Makes a pass over a backlog, and returns whether it has started or reserved anything. */
  public boolean serve(
      QueueSpec queue,
      Backlog backlog,
      Supplier<EmptyCluster> empty,
      Starter starter,
      Requests requests) {
    standstill = null;
    Catalog seen = store.latest();
    unchangedThrough = seen.order();
    CatalogView view = CatalogView.of(seen, cluster, new Moment(clock.millis()), empty);
    QueuePlanner planner = new QueuePlanner(queue, backlog, view, chance);
    boolean hasExpected = expectsReservations;
    if (hasExpected) {
      planner.expectReservations();
    }
    QueuePlanner.Pass pass = planner.plan(STARTS_MAX);
    Set<String> active =
        pass.turns().stream()
            .filter(turn -> turn.shortage() != Turn.Shortage.NONE || !turn.places().isEmpty())
            .map(turn -> turn.work().owner())
            .collect(Collectors.toSet());
    queue.holders(view.reservations()).stream()
        .filter(owner -> !active.contains(owner) && !(pass.isCutShort() && backlog.has(owner)))
        .forEach(preemption::release);

    boolean hasRivals = !view.heads().schedulers().stream().allMatch(queue.scheduler()::equals);
    boolean hasActed =
        carryOut(
            pass.turns(),
            new ReservationRule(view, queue),
            turns -> start(turns, starter, hasRivals),
            requests);
    if (!planner.dueToReserve().isEmpty()) {
      expectsReservations =
          planner.dueToReserve().stream().noneMatch(work -> waiting(work).isEmpty());
    }
    if (hasExpected && !expectsReservations && !pass.isCutShort()) {
      return serve(queue, backlog, empty, starter, requests) || hasActed; // Now all work asks.
    }
    // A head that is certain to be held back is not worth its cost.
    if (!publisher.holdsBack() || !backlog.wantsRoomThroughout()) {
      publish(backlog.head(queue.backfill()));
    }
    if (!hasActed && !hasRivals) {
      standstill =
          new Standstill(
              unchangedThrough,
              backlog.version(),
              Standstill.until(queue, view, pass.turns()),
              store.host().nanoTime());
    }
    return hasActed;
  }

  /**
   * Returns whether a pass would find nothing to do, as the last one did.
   *
   * @param changedAt the last order ID that has changed more than the rows of the queue's own work
   */
  public boolean standsStill(Backlog backlog, long changedAt) {
    return standstill != null
        && changedAt <= standstill.order()
        && backlog.version() == standstill.backlogVersion()
        && clock.millis() < standstill.untilMillis()
        && store.host().nanoTime() - standstill.nanos() < Standstill.NANOS_MAX;
  }

  /**
   * Other work leaves a reservation's capacity free until the catalog shows that it is used. On
   * such an instance the store would refuse it, so it waits for the commit of the holders.
   */
  private void start(List<Turn> turns, Starter starter, boolean isFixed) {
    if (turns.isEmpty()) {
      return;
    }
    Reservations held = preemption.reservations();
    List<Turn> starting = turns.stream().filter(turn -> !turn.places().isEmpty()).toList();
    Set<String> reserved = new HashSet<>();
    int first = 0;
    for (Turn turn : starting) {
      if (!held.of(turn.work().owner()).isEmpty()) {
        reserved.addAll(turn.places());
      } else if (!Collections.disjoint(reserved, turn.places())) {
        break;
      }
      first++;
    }
    if (first > 0) {
      starter.start(starting.subList(0, first), isFixed);
    }
    if (first < starting.size()) {
      starter.start(starting.subList(first, starting.size()), isFixed);
    }
  }

  /**
   * Work reserves after the starts of its own rank or a higher one, and before all others. But work
   * with a time limit reserves before the work behind it starts, because that can still backfill.
   */
  private boolean carryOut(
      List<Turn> turns, ReservationRule rule, Consumer<List<Turn>> starter, Requests requests) {
    boolean hasActed = turns.stream().anyMatch(turn -> !turn.places().isEmpty());
    int started = 0;
    for (int position = 0; position < turns.size(); position++) {
      Turn turn = turns.get(position);
      PreemptionOptions options = usefulOptions(turn, rule);
      if (options == null) {
        continue;
      }

      WaitingWork work = turn.work();
      boolean goesFirst = work.shape().hasTimeLimit() && options.waits();
      int from = started;
      while (started < (goesFirst ? position + 1 : turns.size())
          && !work.entitlement().outranks(turns.get(started).work().entitlement())) {
        started++;
      }
      starter.accept(turns.subList(from, started));
      boolean hasChanged = reserve(turn, options, rule, requests);
      if (hasChanged
          && goesFirst
          && waiting(work).stream().anyMatch(each -> each.estimate() != null)) {
        return true; // The next pass plans the other work around the reservation.
      }
      hasActed |= hasChanged;
    }
    starter.accept(turns.subList(started, turns.size()));
    return hasActed;
  }

  /**
   * Reserves and preempts for a scheduler that has offered its tasks to the engine itself. Returns
   * whether anything has changed.
   *
   * @param blocked in the scheduler's order, which holds within each rank
   */
  public boolean reserve(QueueSpec queue, List<Turn> blocked, Requests requests) {
    Reservations held = preemption.reservations();
    Multiset<Entitlement> counts = HashMultiset.create();
    List<Turn> byRank = new ArrayList<>();
    for (Turn turn : blocked) {
      if (!held.of(turn.work().owner()).isEmpty()
          || counts.add(turn.work().entitlement(), 1) < REQUESTS_MAX) {
        byRank.add(turn);
      }
    }
    byRank.sort(
        Comparator.comparing(turn -> turn.work().entitlement(), Entitlement.BY_RANK.reversed()));
    Moment now = new Moment(clock.millis());
    if (lastView == null || !lastView.isCurrent(store.latest(), now)) {
      lastView = CatalogView.of(store.latest(), cluster, now);
    }
    return carryOut(byRank, new ReservationRule(lastView, queue), _ -> {}, requests);
  }

  private boolean reserve(
      Turn turn, PreemptionOptions options, ReservationRule rule, Requests requests) {
    if (rule.mustRelease(turn)) {
      preemption.release(waiting(turn.work()));
    }
    Reservations before = preemption.reservations();
    boolean hasChanged =
        requests
            .of(turn.work())
            .map(request ->
                preemption.reserve(request, options.sparing(requests.sparedBy(turn.work()))))
            .orElse(false);
    if (!waiting(turn.work()).isEmpty()) {
      rule.hasReserved(turn);
    }
    if (hasChanged && hasOnlyRenewed(before)) {
      unchangedThrough++;
      return false;
    }
    return hasChanged;
  }

  /** Returns whether a renewal is the only new commit. Another pass would decide the same then. */
  private boolean hasOnlyRenewed(Reservations before) {
    Catalog seen = store.latest();
    return seen.order() == unchangedThrough + 1 && ReservationRows.in(seen, cluster).renew(before);
  }

  /** Returns null if the work makes no request now. */
  private @Nullable PreemptionOptions usefulOptions(Turn turn, ReservationRule rule) {
    if (!turn.needsRoom() || rule.yieldsToRival(turn)) {
      return null;
    }

    PreemptionOptions options = rule.optionsFor(turn);
    return preemption.mayHelp(turn.work().owner(), turn.work().entitlement(), options)
        ? options
        : null;
  }

  private List<Reservation> waiting(WaitingWork work) {
    return preemption.reservations().of(work.owner()).stream().filter(Reservation::waits).toList();
  }

  /** Tells other schedulers what waits. Repeat the call while anything does. */
  public void publish(QueueHead head) {
    publisher.publish(head);
    standstill = null;
    lastView = head.work().isEmpty() ? null : lastView;
  }
}
