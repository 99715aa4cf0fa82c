package dev.ordinal.manager.launch;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Decision;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Chooses instances for new tasks in one state of a cluster. Each choice takes the earlier ones
 * into account.
 */
public final class LaunchPlan {
  private final TaskLauncher launcher;
  private final Catalog seen;
  private final String cluster;
  private final List<Instance> instances;
  private final Planner planner;
  private final SortedMap<String, String> reasons = new TreeMap<>();
  private final SortedMap<String, Blocked> blocked = new TreeMap<>();

  LaunchPlan(TaskLauncher launcher, Catalog seen, String cluster) {
    this.launcher = launcher;
    this.seen = seen;
    this.cluster = cluster;
    this.instances = seen.forPlacement(cluster);
    this.planner = new Planner(instances, launcher.chance());
  }

  private record Blocked(Obstacle obstacle, Need need) {}

  /** Why the last task that has no place has none, by instance ID. */
  public SortedMap<String, String> reasons() {
    return Collections.unmodifiableSortedMap(reasons);
  }

  /** What there is to add to {@link #reasons}, such as the missing attribute, by instance ID. */
  public SortedMap<String, String> details() {
    SortedMap<String, String> details = new TreeMap<>();
    blocked.forEach((id, why) ->
        seen.instanceState(cluster, id)
            .flatMap(state -> ObstacleDetail.of(why.obstacle(), why.need(), state))
            .ifPresent(text -> details.put(id, text)));
    return details;
  }

  private void note(SortedMap<String, Obstacle> obstacles, Need need) {
    obstacles.forEach((id, obstacle) -> {
      reasons.put(id, PlacementExplanation.reason(obstacle));
      blocked.put(id, new Blocked(obstacle, need));
    });
  }

  /** Places a task by the strategies of its rules; empty: no instance has room. */
  public Optional<Launch> place(TaskTemplate tasks, String id) {
    return place(tasks, id, planner.choice(tasks.rules()));
  }

  /** Places a task by {@code choice}; empty: no instance has room, or the task rather waits. */
  public Optional<Launch> place(TaskTemplate tasks, String id, Choice choice) {
    Need need = Needs.of(tasks.definition());
    return switch (planner.place(need, tasks.rules(), choice)) {
      case Decision.Placed(Instance chosen) -> {
        List<String> places = new ArrayList<>(List.of(chosen.id()));
        if (!tasks.dependsOnTasks()) {
          planner
              .others(need, tasks.rules(), choice, chosen)
              .forEach(other -> places.add(other.id()));
        }
        yield Optional.of(launcher.launch(tasks, id, places));
      }
      case Decision.Nowhere(var obstacles) -> {
        // Where there is no obstacle, the scheduler has rejected the instance.
        instances.forEach(instance -> reasons.put(instance.id(), PlacementExplanation.FITS));
        blocked.clear();
        note(obstacles, need);
        yield Optional.empty();
      }
    };
  }

  /** Places a task on this instance; empty: it has no room, or is not in the cluster. */
  public Optional<Launch> placeOn(TaskTemplate tasks, String id, String instance) {
    if (instances.stream().noneMatch(each -> each.id().equals(instance))) {
      reasons.put(instance, PlacementExplanation.MISSING);
      return Optional.empty();
    }
    Need need = Needs.of(tasks.definition());
    return switch (planner.placeOn(instance, need, tasks.rules())) {
      case Decision.Placed _ -> Optional.of(launcher.launch(tasks, id, List.of(instance)));
      case Decision.Nowhere(var obstacles) -> {
        note(obstacles, need);
        yield Optional.empty();
      }
    };
  }
}
