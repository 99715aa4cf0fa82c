package dev.ordinal.batch.protocol;

import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.proto.scheduler.v1.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Decides which starts of one plan may reserve and preempt, after they have found no capacity. */
final class PlanPreemption implements Dispatcher.Requests {
  private final ClusterStore store;
  private final String cluster;
  private final UnitIndex units;
  private final SparedJobs spared;
  private final Map<String, PlanCommit.Blocked> blocked;
  private final PlanLimits limits;
  private final Reservations before;
  private final List<JobUnit> asked = new ArrayList<>();
  private final Map<Shape, Boolean> fitsElsewhere = new HashMap<>();

  /** Holds the jobs of which a unit has asked, or awaits its capacity. */
  private final Set<String> groups = new HashSet<>();

  PlanPreemption(
      ClusterStore store,
      StateFeed feed,
      PlanLimits limits,
      Plan plan,
      Map<String, PlanCommit.Blocked> blocked) {
    this.store = store;
    this.cluster = feed.cluster();
    this.units = feed.units();
    this.spared = new SparedJobs(store, feed, plan);
    this.blocked = blocked;
    this.limits = limits;
    this.before = ReservationRows.in(store.latest(), cluster);
    before.all().stream()
        .filter(each -> !each.waits())
        .forEach(each -> groups.add(Reservation.groupOf(each.owner())));
  }

  /** Returns the request of a start, unless it must not make one now. */
  @Override
  public Optional<PreemptionRequest> of(WaitingWork work) {
    Decision start = blocked(work.owner()).start();
    JobUnit unit = start.unit();
    boolean isLimited =
        !limits.reservations().has(asked.size() + 1)
            || (unit.wasSuspended()
                && !limits
                    .repeatedPreemptions()
                    .has(1 + (int) asked.stream().filter(JobUnit::wasSuspended).count()));
    // Units that must avoid each other ask one at a time, or two could clear the same instance.
    if (isLimited
        || wouldPreemptNeedlessly(start, blocked(work.owner()).turn())
        || (unit.shape().rules().distinctInstance() && !groups.add(unit.job().group()))) {
      return Optional.empty();
    }
    asked.add(unit);
    return Optional.of(start.request());
  }

  @Override
  public Set<String> sparedBy(WaitingWork work) {
    return Preemption.scope(store.latest(), cluster) == PreemptionOptions.Scope.NONE
        ? Set.of()
        : spared.by(blocked(work.owner()).start());
  }

  private PlanCommit.Blocked blocked(String owner) {
    return Objects.requireNonNull(blocked.get(owner));
  }

  /** A choice of instances is no reason to stop others while free capacity would do. */
  private boolean wouldPreemptNeedlessly(Decision start, Turn turn) {
    Catalog seen = store.latest();
    return !start.instances().isEmpty()
        && turn.shortage() == Turn.Shortage.ROOM
        && Preemption.scope(seen, cluster) != PreemptionOptions.Scope.NONE
        && fitsElsewhere.computeIfAbsent(
            turn.work().shape(), shape -> shape.gang().fitsAmong(seen.fleet(cluster).instances()));
  }

  /**
   * Charges the requests that have changed something, and returns the owners that will get
   * capacity.
   */
  Set<String> finish() {
    Reservations after = ReservationRows.in(store.latest(), cluster);
    Set<String> served = new HashSet<>();
    for (JobUnit unit : asked) {
      if (!List.copyOf(after.of(unit.owner())).equals(List.copyOf(before.of(unit.owner())))) {
        var _ = limits.reservations().take(1);
      }
      if (!after.of(unit.owner()).stream().allMatch(Reservation::waits)) {
        served.add(unit.owner());
        var _ = limits.repeatedPreemptions().take(unit.wasSuspended() ? 1 : 0);
      }
      if (served.contains(unit.owner())
          || (blocked(unit.owner()).start().item().getQueues()
              && !after.of(unit.owner()).isEmpty())) {
        units.noteClaim(unit);
      }
    }
    return served;
  }
}
