package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.QueuePlanner;
import dev.ordinal.batch.plan.Room;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.batch.plan.Way;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationOwner;
import dev.ordinal.manager.placement.Amount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Preempts and holds room for the job that has a {@link Way}. Other jobs give their room back. */
final class WayMaker {
  /** After this time, held room is given back, so that others have a chance to use it. */
  private static final Duration HELD_MAX = Duration.ofMinutes(10);

  /**
   * Each new holder takes a lease for that long, and the store limits leases. In a queue that moves
   * faster than this, no job starves.
   */
  private static final long LEASE_INTERVAL_MILLIS = 500;

  private static final int LEASE_BURST = 50;

  private final Jobs jobs;
  private final String cluster;
  private long nextLeaseMillis;

  WayMaker(Jobs jobs, String cluster) {
    this.jobs = jobs;
    this.cluster = cluster;
  }

  /** Acts on a pass that was planned in {@code seen}. Returns the slices that may have changed. */
  List<Slice.Id> apply(Catalog seen, Room room, QueuePlanner.Pass pass) {
    Set<String> losers = new TreeSet<>(room.held().keySet());
    List<Slice.Id> changed = new ArrayList<>();
    for (Turn turn : pass.turns()) {
      Job job = turn.candidate().job();
      // If a start was refused, its room stays held for the next pass.
      if (!turn.places().isEmpty() || !turn.held().isEmpty()) {
        losers.remove(job.name());
      }
      if (turn.places().isEmpty() && turn.way() != null) {
        changed.addAll(preempt(seen, job, turn.way()));
        hold(seen, job, room.heldFor(job.name()), turn.held());
      }
    }
    // A pass that was cut short may not have reached the holder.
    if (!pass.isCutShort() || !pass.reserved().isEmpty()) {
      losers.forEach(job -> jobs.store().giveBack(seen, cluster, Job.GROUP + job));
    }
    return changed;
  }

  private List<Slice.Id> preempt(Catalog seen, Job important, Way way) {
    Map<Slice, List<Integer>> victims = new LinkedHashMap<>();
    way.stops()
        .forEach((job, all) ->
            Slice.Id.ofTasks(job, all)
                .forEach(
                    (id, numbers) -> victims.put(JobRows.slice(seen, id).orElseThrow(), numbers)));
    jobs.preempt(important, victims);
    return victims.keySet().stream().map(Slice::id).toList();
  }

  private void hold(
      Catalog seen, Job job, Map<String, Amount> has, SortedMap<String, Amount> wanted) {
    if (!wanted.isEmpty() && !wanted.equals(has) && (!has.isEmpty() || takeLease())) {
      ReservationOwner who = new ReservationOwner(cluster, job.group(), Job.SHELF, job.name());
      boolean _ = jobs.store().hold(seen, who, wanted, HELD_MAX);
    }
  }

  private boolean takeLease() {
    long now = jobs.now().millis();
    nextLeaseMillis =
        Math.clamp(
            nextLeaseMillis,
            now - LEASE_BURST * LEASE_INTERVAL_MILLIS,
            now + LEASE_INTERVAL_MILLIS);
    boolean isDue = nextLeaseMillis <= now;
    if (isDue) {
      nextLeaseMillis += LEASE_INTERVAL_MILLIS;
    }
    return isDue;
  }
}
