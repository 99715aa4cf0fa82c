package dev.ordinal.batch;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.queue.CatalogView;
import dev.ordinal.engine.queue.plan.PolicyPlanner;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Starts the jobs of custom schedulers on the capacity that their plans have reserved, once that is
 * free. So a move is completed even if its scheduler dies. For one thread.
 */
final class Successors {
  /** A large plan writes its reservations first, and has this time to stop its tasks. */
  private static final long GRACE_MILLIS = 10_000;

  /** The successors of one slice commit one after the other, and other jobs wait meanwhile. */
  private static final int SLICE_STARTS_MAX = 10;

  private final Engine engine;
  private final String cluster;
  private final Preemption preemption;
  private final UnitLauncher launcher;
  private final JobResolver resolver = new JobResolver();

  Successors(Engine engine, InstantSource clock, String cluster) {
    this.engine = engine;
    this.cluster = cluster;
    this.preemption = new Preemption(engine.store(), clock, cluster);
    this.launcher = new UnitLauncher(engine, clock, cluster);
  }

  /** Uses, renews or releases each reservation, and returns whether a job has started. */
  boolean advance(Moment now) {
    Catalog seen = engine.store().latest();
    Reservations all = ReservationRows.in(seen, cluster);
    List<UnitStatus> starting = new ArrayList<>();
    List<Reservation> unused = new ArrayList<>();
    Map<String, Optional<ResolvedJob>> jobs = new HashMap<>();
    for (String owner : all.owners(JobUnit.OWNERS)) {
      UnitStatus status = status(seen, owner, jobs, now).orElse(null);
      Reservation first = all.of(owner).getFirst();
      if (status == null
          || (status.phase() == UnitStatus.Phase.RUNNING
              && (first.waits() || isPastGrace(first, now)))) {
        unused.addAll(all.of(owner));
      } else if (status.phase() == UnitStatus.Phase.STARTING) {
        starting.add(status);
      }
    }
    preemption.release(unused);
    return !starting.isEmpty() && start(starting, now);
  }

  private Optional<UnitStatus> status(
      Catalog seen, String owner, Map<String, Optional<ResolvedJob>> jobs, Moment now) {
    return JobUnit.sliceOf(owner).stream()
        .flatMap(slice ->
            jobs.computeIfAbsent(slice.job(), name -> resolver.find(seen, cluster, name)).stream()
                .flatMap(job -> JobUnit.in(job, slice.index())))
        .filter(unit -> unit.owner().equals(owner))
        .findAny()
        .flatMap(unit -> JobRows.status(seen, unit, now));
  }

  private boolean start(List<UnitStatus> starting, Moment now) {
    PolicyPlanner planner =
        new PolicyPlanner(CatalogView.of(engine.store().latest(), cluster, now), engine.chance());
    Multiset<Slice.Id> ofSlices = HashMultiset.create();
    List<UnitLauncher.Start> ready = new ArrayList<>();
    for (UnitStatus status : starting) {
      JobUnit unit = status.unit();
      UnitLauncher.Start start = new UnitLauncher.Start(unit, status.instances());
      if (!planner.next(unit.entry(unit.resolved().arrival(), start.instances())).isBlocked()) {
        if (ofSlices.add(unit.slice(), 1) < SLICE_STARTS_MAX) {
          ready.add(start);
        }
      } else if (isPastGrace(Objects.requireNonNull(status.reservation()), now)) {
        boolean _ = preemption.reserve(start.request(), PreemptionOptions.NONE);
      }
    }
    return !launcher.launch(ready).isEmpty();
  }

  private static boolean isPastGrace(Reservation reservation, Moment now) {
    return Math.abs(now.millis() - reservation.since().millis()) >= GRACE_MILLIS;
  }
}
