package dev.ordinal.batch;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.reservation.Reservations;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Commits the starts of the units that custom schedulers have placed. */
public record UnitLauncher(Engine engine, InstantSource clock, String cluster) {
  /** A start is given up when others have changed its slice so often. */
  private static final int CONFLICTS_MAX = 5;

  /** A start names the instance of each task of a unit, by rank. */
  public record Start(JobUnit unit, List<String> instances) {
    /** Returns its request for capacity. Without instances, any will do. */
    public PreemptionRequest request() {
      return new PreemptionRequest(
          unit.owner(),
          JobItems.template(unit.resolved(), unit.number()),
          unit.tasks(),
          true,
          instances.isEmpty() ? Where.BEST : new Where.On(instances),
          now -> goesOn(now, unit));
    }
  }

  /** Returns whether the store has the unit in the same attempt. */
  public static boolean goesOn(Catalog now, JobUnit unit) {
    return JobRows.slice(now, unit.slice()).filter(unit::goesOnIn).isPresent();
  }

  /** Returns the IDs of the units that have started. The others have lost a conflict. */
  public Set<String> launch(List<Start> starts) {
    Set<String> started = new HashSet<>();
    Multiset<Slice.Id> conflicts = HashMultiset.create();
    Map<Slice.Id, Deque<List<Start>>> open = batches(starts);
    while (!open.isEmpty()) {
      SliceCommits commits = new SliceCommits(engine, clock, cluster);
      Map<String, Optional<JobState>> jobs = new HashMap<>();
      Catalog seen = engine.store().latest();
      open.forEach((slice, batches) ->
          jobs.computeIfAbsent(slice.job(), name -> JobRows.find(seen, name))
              .ifPresent(job -> offer(commits, job, batches.element())));
      Map<Slice.Id, ItemResult> results = commits.commit();
      open.forEach((slice, batches) -> {
        List<Start> batch = batches.remove();
        if (results.get(slice) instanceof ItemResult.Committed done && !done.tasks().isEmpty()) {
          batch.forEach(start -> started.add(start.unit.id()));
        } else if (results.get(slice) instanceof ItemResult.Obsolete
            && conflicts.add(slice, 1) < CONFLICTS_MAX) {
          batches.addFirst(batch);
        } else if (batch.size() > 1) {
          batch.reversed().forEach(start -> batches.addFirst(List.of(start)));
        }
      });
      open.values().removeIf(Deque::isEmpty);
    }
    return started;
  }

  /**
   * The starts of a slice write one row, so they commit together, unless they have reservations.
   */
  private Map<Slice.Id, Deque<List<Start>>> batches(List<Start> starts) {
    Reservations reservations = ReservationRows.in(engine.store().latest(), cluster);
    Map<Slice.Id, Deque<List<Start>>> batches = new LinkedHashMap<>();
    for (Start start : starts) {
      Deque<List<Start>> ofSlice =
          batches.computeIfAbsent(start.unit.slice(), _ -> new ArrayDeque<>());
      if (ofSlice.isEmpty()
          || Stream.of(start, ofSlice.getLast().getFirst())
              .anyMatch(each -> !reservations.of(each.unit.owner()).isEmpty())) {
        ofSlice.add(new ArrayList<>());
      }
      ofSlice.getLast().add(start);
    }
    return batches;
  }

  /** Adds the batch, unless one of its units has changed. */
  private static void offer(SliceCommits commits, JobState stored, List<Start> batch) {
    JobUnit first = batch.getFirst().unit;
    if (!stored.job().submittedAt().equals(first.job().submittedAt())) {
      return;
    }
    ResolvedJob job = new ResolvedJob(stored, first.resolved().task());
    Slice slice = stored.slice(first.slice().index());
    Map<Integer, String> places = new TreeMap<>();
    for (Start start : batch) {
      if (!start.unit.goesOnIn(slice) || !new JobUnit(job, start.unit.number()).isReady()) {
        return;
      }
      for (int rank = 0; rank < start.instances.size(); rank++) {
        places.put(start.unit.number() + rank, start.instances.get(rank));
      }
    }
    commits.start(job, slice.id(), places, true, first.owner());
  }
}
