package dev.ordinal.engine.preemption;

import dev.ordinal.client.Mode;
import dev.ordinal.client.Outcome;
import dev.ordinal.engine.commit.ItemWrites;
import dev.ordinal.engine.commit.LaunchSender;
import dev.ordinal.engine.commit.LaunchTransaction;
import dev.ordinal.engine.preemption.plan.Allocation;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.FailedSearches;
import dev.ordinal.engine.preemption.plan.InstanceAllocations;
import dev.ordinal.engine.preemption.plan.PendingTasks;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.preemption.plan.PreemptionPlanner;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.scheduler.chain.Instance;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reserves resources for the tasks of one cluster that fit nowhere, and preempts for them. A
 * scheduler repeats its request in each pass, which renews or moves the reservations. It keeps this
 * object between passes. For one thread.
 */
public final class Preemption {
  private static final int ATTEMPTS_MAX = 4;

  /**
   * Waiting reservations begin once in this interval on average, because each takes a lease and the
   * store limits leases. A queue that moves faster starves nothing.
   */
  private static final long WAIT_INTERVAL_MILLIS = 500;

  private static final int WAIT_BURST = 50;

  /** Requests pause for this time when no lease is left, so that they do not hold up launches. */
  private static final Duration NO_LEASE_PAUSE = Duration.ofSeconds(30);

  private final ClusterStore store;
  private final InstantSource clock;
  private final String cluster;

  private final FailedSearches failed = new FailedSearches();
  private final FutilePreemptions futile = new FutilePreemptions();
  private long nextWaitMillis;
  private @Nullable Long noLeaseNanos;

  public Preemption(ClusterStore store, InstantSource clock, String cluster) {
    this.store = store;
    this.clock = clock;
    this.cluster = cluster;
  }

  /** Returns whose tasks the cluster's policy lets any scheduler preempt. */
  public static PreemptionOptions.Scope scope(Catalog seen, String cluster) {
    return Sharing.policy(seen, cluster).preemption()
        ? PreemptionOptions.Scope.ALL
        : PreemptionOptions.Scope.NONE;
  }

  /**
   * Returns what a request would reserve and preempt, and changes nothing. Tasks that fit get slots
   * without victims.
   */
  public static PreemptionPlan dryRun(
      Catalog seen, PreemptionRequest request, PreemptionOptions options, Moment now) {
    return PreemptionPlanner.plan(
        request.pending(options, request.history(seen, now)),
        new CatalogSnapshot(seen, request.template().cluster(), now),
        request,
        new FailedSearches());
  }

  /** Makes a dry run for new tasks, as if preemption were on. */
  public static PreemptionPlan dryRun(
      Catalog seen, TaskTemplate tasks, int count, boolean together, Moment now) {
    return dryRun(
        seen,
        new PreemptionRequest("dry run", tasks, count, together, Where.BEST, _ -> true),
        new PreemptionOptions(PreemptionOptions.Scope.ALL, false),
        now);
  }

  /** Returns the instances as they would be with only their services and daemons. */
  public static List<Instance> vacated(Catalog seen, String cluster, Moment now) {
    return new CatalogSnapshot(seen, cluster, now)
        .instances().stream().map(InstanceAllocations::vacated).toList();
  }

  /** Returns the cluster as the planners see it. {@code seen} must not record its reads. */
  public static ClusterSnapshot snapshot(Catalog seen, String cluster, Moment now) {
    return new CatalogSnapshot(seen, cluster, now);
  }

  public Reservations reservations() {
    return ReservationRows.in(store.latest(), cluster);
  }

  /**
   * Returns whether a request could change anything. This check is much cheaper than the request.
   */
  public boolean mayHelp(String owner, Entitlement who, PreemptionOptions options) {
    Reservations all = reservations();
    return options.scope() != PreemptionOptions.Scope.NONE
        || (options.waits() && mayBeginWait())
        || !all.of(owner).isEmpty()
        || all.waitingBelow(who).findAny().isPresent();
  }

  private boolean lacksLease() {
    return noLeaseNanos != null
        && store.host().nanoTime() - noLeaseNanos < NO_LEASE_PAUSE.toNanos();
  }

  private boolean mayBeginWait() {
    long millis = clock.millis();
    nextWaitMillis =
        Math.clamp(
            nextWaitMillis,
            millis - WAIT_BURST * WAIT_INTERVAL_MILLIS,
            millis + WAIT_INTERVAL_MILLIS);
    return nextWaitMillis <= millis;
  }

  /** Carries out a request on the newest catalog, and returns whether that has changed anything. */
  public boolean reserve(PreemptionRequest request, PreemptionOptions options) {
    if (!mayHelp(request.owner(), request.template().entitlement(), options)) {
      return false;
    }
    long millis = clock.millis();

    for (int attempt = 1; attempt <= ATTEMPTS_MAX && !lacksLease(); attempt++) {
      Catalog seen = store.latest();
      PendingTasks pending = pending(request, options, seen, millis);
      Premises premises = new Premises(seen);
      PreemptionPlan plan =
          request.premise().test(premises)
              ? PreemptionPlanner.plan(
                  pending, new CatalogSnapshot(seen, cluster, new Moment(millis)), request, failed)
              : PreemptionPlan.NONE;
      if (plan.changesNothing()) {
        return false;
      }
      PreemptionWrites writes =
          new PreemptionWrites(
              seen, cluster, request, attempt < ATTEMPTS_MAX ? plan : withoutVictims(plan));
      if (commit(premises, writes::addTo)) {
        futile.note(request, plan, millis);
        nextWaitMillis +=
            plan.written().stream().anyMatch(Reservation::waits) ? WAIT_INTERVAL_MILLIS : 0;
        return true;
      }
    }
    return false;
  }

  private PendingTasks pending(
      PreemptionRequest request, PreemptionOptions wanted, Catalog seen, long millis) {
    PendingTasks.History stored = request.history(seen, new Moment(millis));
    futile.forgetOld(millis);
    boolean hasLostRoom = futile.hasLostRoom(request, seen);
    return request.pending(
        new PreemptionOptions(
            futile.isPaused(request.owner(), millis)
                ? PreemptionOptions.Scope.NONE
                : wanted.scope(),
            mayBeginWait() && wanted.waits(),
            wanted.stopMillisMax(),
            wanted.spared()),
        hasLostRoom && stored == PendingTasks.History.NONE
            ? PendingTasks.History.PREEMPTED
            : stored);
  }

  /**
   * Returns a plan that only reserves. On a busy instance, launches keep refusing the full plan.
   * The reservation stops them, and the next request preempts.
   */
  private static PreemptionPlan withoutVictims(PreemptionPlan plan) {
    Set<String> running = plan.victims().stream().map(Allocation::id).collect(Collectors.toSet());
    return new PreemptionPlan(
        plan.held(),
        plan.written().stream().map(each -> each.withoutVictims(running)).toList(),
        plan.dropped(),
        List.of(),
        plan.objections());
  }

  /** Deletes all reservations of an owner. */
  public void release(String owner) {
    release(List.copyOf(reservations().of(owner)));
  }

  /** Deletes these reservations. */
  public void release(List<Reservation> unwanted) {
    ReservationWrites.deleteAll(store, cluster, unwanted);
  }

  /** Returns once the catalog shows the commit, or the cause of its refusal. */
  private boolean commit(Premises premises, Consumer<Draft> changes) {
    LaunchTransaction transaction = new LaunchTransaction(Mode.KEYS, true);
    transaction.add(ItemWrites.of(premises, List.of(), (draft, _) -> changes.accept(draft)));
    Outcome outcome = new LaunchSender(store).send(transaction).join();
    if (StoreErrors.lacksLease(outcome)) {
      noLeaseNanos = store.host().nanoTime();
      return false;
    }
    Catalog _ = store.await(LaunchTransaction.judgedAt(outcome));
    return outcome.isCommitted();
  }
}
