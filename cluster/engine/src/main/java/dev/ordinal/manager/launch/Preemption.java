package dev.ordinal.manager.launch;

import dev.ordinal.client.Mode;
import dev.ordinal.client.Outcome;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CatalogSnapshot;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ItemWrites;
import dev.ordinal.manager.catalog.LaunchSender;
import dev.ordinal.manager.catalog.LaunchTransaction;
import dev.ordinal.manager.catalog.PreemptionWrites;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.preemption.Allocation;
import dev.ordinal.manager.preemption.ClusterSnapshot;
import dev.ordinal.manager.preemption.FailedSearches;
import dev.ordinal.manager.preemption.PendingTasks;
import dev.ordinal.manager.preemption.PreemptionOptions;
import dev.ordinal.manager.preemption.PreemptionPlan;
import dev.ordinal.manager.preemption.PreemptionPlanner;
import dev.ordinal.manager.preemption.Reservation;
import dev.ordinal.manager.preemption.Reservations;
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
public final class Preemption {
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

  public Preemption(Engine engine, String cluster) {
    this.engine = engine;
    this.cluster = cluster;
  }

  /** Whose tasks the cluster's policy lets any scheduler preempt. */
  public static PreemptionOptions.Scope scope(Catalog seen, String cluster) {
    return Sharing.policy(seen, cluster).preemption() && Sharing.isSupported(seen)
        ? PreemptionOptions.Scope.ALL
        : PreemptionOptions.Scope.NONE;
  }

  /**
   * What a request would reserve and preempt. It changes nothing. Tasks that fit get slots without
   * victims.
   */
  public static PreemptionPlan dryRun(
      ClusterSnapshot snapshot, PreemptionRequest request, PreemptionOptions options) {
    return PreemptionPlanner.plan(
        request.pending(options), snapshot, request::accepts, new FailedSearches());
  }

  /** The same for new tasks, as if preemption were on. */
  public static PreemptionPlan dryRun(
      Catalog seen, TaskTemplate tasks, int count, boolean together, Moment now) {
    return dryRun(
        new CatalogSnapshot(seen, tasks.cluster(), now),
        new PreemptionRequest("dry run", tasks, count, together, Where.BEST, _ -> true),
        new PreemptionOptions(PreemptionOptions.Scope.ALL, false));
  }

  /** The means of a service or wish that has waited since then. */
  public PreemptionOptions options(long sinceMillis) {
    Catalog seen = engine.store().latest();
    return new PreemptionOptions(
        scope(seen, cluster),
        engine.clock().millis() - sinceMillis >= PATIENCE.toMillis() && Sharing.isSupported(seen));
  }

  public Reservations reservations() {
    return ReservationRows.in(engine.store().latest(), cluster);
  }

  /** Whether a request could change anything. It is much cheaper than the request. */
  public boolean mayHelp(String owner, Entitlement who, PreemptionOptions options) {
    Reservations all = reservations();
    return options.scope() != PreemptionOptions.Scope.NONE
        || (options.waits() && mayBeginWait())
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
  public boolean reserve(PreemptionRequest request, PreemptionOptions options) {
    if (!mayHelp(request.owner(), request.template().entitlement(), options)) {
      return false;
    }
    long millis = engine.clock().millis();

    PendingTasks pending =
        request.pending(
            new PreemptionOptions(
                options.scope(), mayBeginWait() && options.waits(), options.stopMillisMax()));
    for (int attempt = 1; attempt <= ATTEMPTS_MAX && !lacksLease(); attempt++) {
      Catalog seen = engine.store().latest();
      Premises premises = new Premises(seen);
      PreemptionPlan plan =
          request.premise().test(premises)
              ? PreemptionPlanner.plan(
                  pending,
                  new CatalogSnapshot(seen, cluster, new Moment(millis)),
                  request::accepts,
                  failed)
              : PreemptionPlan.NONE;
      if (plan.changesNothing()) {
        return false;
      }
      PreemptionWrites writes =
          new PreemptionWrites(
              seen, cluster, pending, attempt < ATTEMPTS_MAX ? plan : withoutVictims(plan));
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
  private static PreemptionPlan withoutVictims(PreemptionPlan plan) {
    Set<String> running = plan.victims().stream().map(Allocation::id).collect(Collectors.toSet());
    return new PreemptionPlan(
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
