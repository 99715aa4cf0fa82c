package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Tracks the capacity that waiting reservations lend during one pass; see {@link Backfill}. */
final class LentRoom {

  private final ClusterView view;
  private final Backfill backfill;

  /**
   * Holds the instances by ID, with the tasks of this pass, and their reserved capacity as free.
   */
  private final Map<String, Instance> instances = new LinkedHashMap<>();

  /** These requests have found no capacity. A pass frees none, so they would fail again. */
  private final Set<Request> failed = new HashSet<>();

  private int failures;

  private record Request(Gang tasks, long reservations, String holder) {}

  LentRoom(ClusterView view) {
    this.view = view;
    this.backfill = view.backfill();
    backfill.instances().forEach(each -> instances.put(each.id(), each));
  }

  /** Returns the instances, or none once the pass has tried enough work. */
  Collection<Instance> instances() {
    return failures < Backfill.TRIES_MAX ? instances.values() : List.of();
  }

  /**
   * Returns the places for the work's next start, or none.
   *
   * @param placer places all of these tasks, or none
   */
  List<String> places(WaitingWork work, Fleet fleet, Function<Fleet, List<String>> placer) {
    if (!work.shape().hasTimeLimit() || instances().stream().noneMatch(work.shape()::fits)) {
      return List.of();
    }
    long end = work.shape().endMillis(view.now());
    Request request =
        new Request(
            work.shape().gang(),
            backfill.startingAfter(end),
            view.reservations().of(work.owner()).isEmpty() ? "" : work.owner());
    List<String> places =
        failed.contains(request) ? List.of() : placer.apply(opened(fleet, end, work.owner()));
    if (places.size() == work.shape().together()) {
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
  void take(String instance, Backlog.Entry task) {
    instances.computeIfPresent(
        instance, (_, left) -> left.with(task.work().shape().need(), task.rules().group()));
  }

  /** Returns such an instance with its reserved capacity as taken. */
  Instance masked(String instance) {
    return backfill.reservations().masked(Objects.requireNonNull(instances.get(instance)));
  }
}
