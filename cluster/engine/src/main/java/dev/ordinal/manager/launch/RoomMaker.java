package dev.ordinal.manager.launch;

import dev.ordinal.client.Mode;
import dev.ordinal.client.Outcome;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Census;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ItemWrites;
import dev.ordinal.manager.catalog.LaunchSender;
import dev.ordinal.manager.catalog.LaunchTransaction;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.RoomWrites;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.preemption.ClusterFacts;
import dev.ordinal.manager.preemption.FailedSearches;
import dev.ordinal.manager.preemption.Means;
import dev.ordinal.manager.preemption.Occupant;
import dev.ordinal.manager.preemption.Reservation;
import dev.ordinal.manager.preemption.Reservations;
import dev.ordinal.manager.preemption.RoomClaim;
import dev.ordinal.manager.preemption.RoomPlan;
import dev.ordinal.manager.preemption.RoomPlanner;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Preempts and reserves for the tasks of one cluster that have found no room. A scheduler repeats
 * its request in each pass, which renews or moves the reservations. It keeps this object between
 * passes. For one thread.
 */
@Internal
public final class RoomMaker {
  /** After this time, services and wishes reserve the room of running tasks. */
  public static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final int ATTEMPTS_MAX = 4;

  /**
   * Each new reservation takes a lease, and the store limits leases. In a queue that moves faster
   * than this, nothing starves.
   */
  private static final long WAIT_INTERVAL_MILLIS = 500;

  private static final int WAIT_BURST = 50;

  /** When no lease is left, claims pause so that they do not hold up launches. */
  private static final Duration NO_LEASE_PAUSE = Duration.ofSeconds(30);

  private final Engine engine;
  private final String cluster;

  private final FailedSearches failed = new FailedSearches();
  private long nextWaitMillis;
  private @Nullable Long noLeaseNanos;

  public RoomMaker(Engine engine, String cluster) {
    this.engine = engine;
    this.cluster = cluster;
  }

  /** Whose tasks the cluster's policy lets any scheduler preempt. */
  public static Means.Reach reach(Catalog seen, String cluster) {
    return Sharing.policy(seen, cluster).preemption() && Sharing.isSupported(seen)
        ? Means.Reach.ALL
        : Means.Reach.NONE;
  }

  /**
   * What a request would reserve and preempt. It changes nothing. Tasks that fit get slots without
   * victims.
   */
  public static RoomPlan dryRun(ClusterFacts facts, RoomRequest request, Means means) {
    return RoomPlanner.plan(request.claim(means), facts, request::accepts, new FailedSearches());
  }

  /** The same for new tasks, as if preemption were on. */
  public static RoomPlan dryRun(
      Catalog seen, TaskTemplate tasks, int count, boolean together, Moment now) {
    return dryRun(
        new Census(seen, tasks.cluster(), now),
        new RoomRequest("dry run", tasks, count, together, Where.BEST, _ -> true),
        new Means(Means.Reach.ALL, false));
  }

  /** The means of a service or wish that has waited since then. */
  public Means means(long sinceMillis) {
    Catalog seen = engine.store().latest();
    return new Means(
        reach(seen, cluster),
        engine.clock().millis() - sinceMillis >= PATIENCE.toMillis() && Sharing.isSupported(seen));
  }

  public Reservations reservations() {
    return ReservationRows.in(engine.store().latest(), cluster);
  }

  /** Whether a request could change anything. It is much cheaper than the request. */
  public boolean mayHelp(String owner, Entitlement who, Means means) {
    Reservations all = reservations();
    return means.reach() != Means.Reach.NONE
        || (means.waits() && mayBeginWait())
        || !all.of(owner).isEmpty()
        || all.waitingBelow(who).findAny().isPresent();
  }

  private boolean lacksLease() {
    return noLeaseNanos != null
        && engine.store().host().nanoTime() - noLeaseNanos < NO_LEASE_PAUSE.toNanos();
  }

  private boolean mayBeginWait() {
    long millis = engine.clock().millis();
    nextWaitMillis =
        Math.clamp(
            nextWaitMillis,
            millis - WAIT_BURST * WAIT_INTERVAL_MILLIS,
            millis + WAIT_INTERVAL_MILLIS);
    return nextWaitMillis <= millis;
  }

  /** Carries out a request on the newest catalog, and returns whether that has changed anything. */
  public boolean claim(RoomRequest request, Means means) {
    if (!mayHelp(request.owner(), request.template().entitlement(), means)) {
      return false;
    }
    long millis = engine.clock().millis();

    RoomClaim claim =
        request.claim(
            new Means(means.reach(), mayBeginWait() && means.waits(), means.stopMillisMax()));
    for (int attempt = 1; attempt <= ATTEMPTS_MAX && !lacksLease(); attempt++) {
      Catalog seen = engine.store().latest();
      Premises premises = new Premises(seen);
      RoomPlan plan =
          request.premise().test(premises)
              ? RoomPlanner.plan(
                  claim, new Census(seen, cluster, new Moment(millis)), request::accepts, failed)
              : RoomPlan.NONE;
      if (plan.changesNothing()) {
        return false;
      }
      RoomWrites writes =
          new RoomWrites(
              seen, cluster, claim, attempt < ATTEMPTS_MAX ? plan : withoutVictims(plan));
      if (commit(premises, writes::addTo)) {
        nextWaitMillis +=
            plan.written().stream().anyMatch(Reservation::waits) ? WAIT_INTERVAL_MILLIS : 0;
        return true;
      }
    }
    return false;
  }

  /**
   * On busy instances the reservation must stop the launches of others first. The next request
   * preempts.
   */
  private static RoomPlan withoutVictims(RoomPlan plan) {
    Set<String> running = plan.victims().stream().map(Occupant::id).collect(Collectors.toSet());
    return new RoomPlan(
        plan.held(),
        plan.written().stream().map(each -> each.withoutVictims(running)).toList(),
        plan.dropped(),
        List.of());
  }

  /** Deletes all reservations of an owner. */
  public void release(String owner) {
    release(List.copyOf(reservations().of(owner)));
  }

  /** Deletes these reservations. */
  public void release(List<Reservation> unwanted) {
    ReservationRows.deleteAll(engine.store(), cluster, unwanted);
  }

  /** Returns once the catalog shows the commit, or the cause of its refusal. */
  private boolean commit(Premises premises, Consumer<Draft> changes) {
    LaunchTransaction transaction = new LaunchTransaction(Mode.KEYS, true);
    transaction.add(ItemWrites.of(premises, List.of(), (draft, _) -> changes.accept(draft)));
    LaunchSender sender = engine.store().launches();
    Outcome outcome = sender.send(transaction).join();
    if (StoreErrors.lacksLease(outcome)) {
      noLeaseNanos = engine.store().host().nanoTime();
      return false;
    }
    Catalog _ = sender.awaitCatalog(LaunchTransaction.judgedAt(outcome));
    return outcome.isCommitted();
  }
}
