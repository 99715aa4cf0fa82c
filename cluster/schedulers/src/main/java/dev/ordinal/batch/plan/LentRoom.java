package dev.ordinal.batch.plan;

import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Tracks the room that waiting reservations lend during one pass; see {@link Backfill}. */
final class LentRoom {

  private final ClusterView view;
  private final Backfill backfill;

  /** Holds the instances by ID, with the tasks of this pass, and their reserved room as free. */
  private final Map<String, Instance> instances = new LinkedHashMap<>();

  /** These requests have found no room. A pass frees none, so they would fail again. */
  private final Set<Request> failed = new HashSet<>();

  private int failures;

  private record Request(Shape.Demands demands, int together, long reservations, String holder) {}

  LentRoom(ClusterView view) {
    this.view = view;
    this.backfill = view.backfill();
    backfill.instances().forEach(each -> instances.put(each.id(), each));
  }

  /** Returns the instances, or none once the pass has tried enough jobs. */
  Collection<Instance> instances() {
    return failures < Backfill.TRIES_MAX ? instances.values() : List.of();
  }

  /**
   * Returns the places for the job's next start, or none.
   *
   * @param placer places these tasks, as far as they fit
   */
  List<String> places(Candidate job, Fleet fleet, Function<Fleet, List<String>> placer) {
    if (!job.hasTimeLimit() || instances().stream().noneMatch(job.shape()::fits)) {
      return List.of();
    }
    long end = job.endMillis(view.now());
    Request request =
        new Request(
            job.demands(),
            job.together(),
            backfill.startingAfter(end),
            view.holders().contains(job.name()) ? job.name() : "");
    List<String> places =
        failed.contains(request) ? List.of() : placer.apply(opened(fleet, end, job.job().group()));
    if (places.size() == job.together()) {
      return places;
    }
    failures++;
    failed.add(request);
    return List.of();
  }

  private Fleet opened(Fleet fleet, long endMillis, String owner) {
    Reservations respected = backfill.against(endMillis, owner);
    Fleet open = fleet;
    for (Instance each : instances.values()) {
      open = open.with(respected.leftFor(each, own -> own.waits() && own.owner().equals(owner)));
    }
    return open;
  }

  /** Counts a task of this pass. */
  void take(String instance, Candidate job) {
    instances.computeIfPresent(instance, (_, left) -> left.with(job.need(), job.job().group()));
  }

  /** Returns such an instance with its reserved room as taken. */
  Optional<Instance> masked(String instance) {
    return Optional.ofNullable(instances.get(instance)).map(backfill.reservations()::masked);
  }
}
