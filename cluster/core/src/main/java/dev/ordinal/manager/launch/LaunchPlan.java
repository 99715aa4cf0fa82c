package dev.ordinal.manager.launch;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Decision;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses instances for new tasks in one state of a cluster. Each choice takes the earlier ones
 * into account.
 */
public final class LaunchPlan {
  /** An instance with room for fewer such tasks may be full when the launch arrives. */
  private static final int AMPLE_TASKS = 4;

  private final TaskLauncher launcher;
  private final Alternatives alternatives;
  private final ArnFormat arns;
  private final Catalog seen;
  private final String cluster;
  private final Planner planner;
  private final IdentityHashMap<TaskDefinition, Need> needs = new IdentityHashMap<>();
  private final SortedMap<String, String> reasons = new TreeMap<>();
  private final SortedMap<String, Blocked> blocked = new TreeMap<>();

  /** The last failure that {@link #reasons} was filled from. */
  private Decision.@Nullable Nowhere noted;

  /** When a launch names further instances, which the store takes if the first has no room. */
  enum Alternatives {
    ALWAYS,
    /** Only if a few tasks of other schedulers could take the place. Each repeats the task. */
    IF_CONTENDED
  }

  LaunchPlan(TaskLauncher launcher, Catalog seen, String cluster, Alternatives alternatives) {
    this.launcher = launcher;
    this.alternatives = alternatives;
    this.arns = seen.arnFormat(launcher.realm());
    this.seen = seen;
    this.cluster = cluster;
    this.planner = new Planner(seen.fleet(cluster), launcher.chance());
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
    noted = null;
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
    Need need = need(tasks);
    return switch (planner.place(need, tasks.rules(), choice)) {
      case Decision.Placed(Instance chosen) -> {
        List<String> places = new ArrayList<>(List.of(chosen.id()));
        if (!tasks.dependsOnTasks() && namesOthers(chosen, need, tasks.rules())) {
          planner
              .others(need, tasks.rules(), choice, chosen)
              .forEach(other -> places.add(other.id()));
        }
        yield Optional.of(launch(tasks, id, places));
      }
      case Decision.Nowhere nowhere -> {
        noteAll(nowhere, need);
        yield Optional.empty();
      }
    };
  }

  @SuppressWarnings("ReferenceEquality") // The planner repeats the same object for the same task.
  private void noteAll(Decision.Nowhere nowhere, Need need) {
    if (nowhere != noted) {
      // Where there is no obstacle, the scheduler has rejected the instance.
      planner
          .fleet()
          .instances()
          .forEach(each -> reasons.put(each.id(), PlacementExplanation.FITS));
      blocked.clear();
      note(nowhere.obstacles(), need);
      noted = nowhere;
    }
  }

  private boolean namesOthers(Instance chosen, Need need, Rules rules) {
    return alternatives == Alternatives.ALWAYS
        || rules.distinctInstance()
        || !need.ports().isEmpty()
        || chosen.free().cpu() / AMPLE_TASKS < need.cpu()
        || chosen.free().memory() / AMPLE_TASKS < need.memory();
  }

  private Launch launch(TaskTemplate tasks, String id, List<String> instances) {
    Moment now = new Moment(launcher.clock().millis());
    return tasks.launch(id, instances, need(tasks), new TaskTemplate.Occasion(seen, arns, now));
  }

  private Need need(TaskTemplate tasks) {
    return needs.computeIfAbsent(tasks.definition(), Needs::of);
  }

  /** Places a task on this instance; empty: it has no room, or is not in the cluster. */
  public Optional<Launch> placeOn(TaskTemplate tasks, String id, String instance) {
    if (planner.fleet().instance(instance).isEmpty()) {
      reasons.put(instance, PlacementExplanation.MISSING);
      return Optional.empty();
    }
    Need need = need(tasks);
    return switch (planner.placeOn(instance, need, tasks.rules())) {
      case Decision.Placed _ -> Optional.of(launch(tasks, id, List.of(instance)));
      case Decision.Nowhere(var obstacles) -> {
        note(obstacles, need);
        yield Optional.empty();
      }
    };
  }
}
