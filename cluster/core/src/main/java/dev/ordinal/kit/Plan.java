package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.launch.LaunchPlan;
import dev.ordinal.manager.launch.PlacementExplanation;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Chooses instances for the tasks of some wishes, in one state of the cluster. */
final class Plan {
  private final Catalog seen;
  private final Scheduler.Identity self;
  private final LaunchPlan places;
  private final Shares shares;
  private final List<Launch> launches = new ArrayList<>();
  private final SortedMap<String, String> waiting = new TreeMap<>();

  /**
   * @param places is based on {@code seen}
   */
  Plan(Catalog seen, Scheduler.Identity self, LaunchPlan places, Shares shares) {
    this.seen = seen;
    this.self = self;
    this.places = places;
    this.shares = shares;
  }

  /** The tasks that this copy should start, as many as fit into one transaction. */
  List<Launch> launches() {
    return launches;
  }

  /** Why wishes have to wait, by name. */
  SortedMap<String, String> waiting() {
    return waiting;
  }

  /**
   * Places those tasks of {@code wish} that do not exist yet, until no instance has room. Tasks
   * that another copy should start are placed too, as it will choose alike.
   */
  void place(Wish.Run wish) {
    Optional<TaskDefinition> definition = seen.definition(wish.definition());
    if (definition.isEmpty()) {
      waiting.put(wish.name(), "there is no task definition " + wish.definition());
      return;
    }
    TaskTemplate tasks = template(wish, definition.get());
    for (int index = 0; index < wish.count() && launches.size() < Wish.Run.COUNT_MAX; index++) {
      String id = self.taskId(wish.name(), index);
      if (!seen.hasTask(self.cluster(), id)) {
        Optional<Launch> launch = places.place(tasks, id, wish.choice());
        if (launch.isEmpty()) {
          waiting.put(wish.name(), told(new PlacementExplanation(places.reasons())));
          return;
        } else if (shares.has(wish.together() ? wish.name() : id)) {
          launches.add(launch.get());
        }
      }
    }
  }

  private TaskTemplate template(Wish.Run wish, TaskDefinition definition) {
    Rules rules = PlacementRules.of(self.group(), definition);
    TaskTemplate tasks = TaskTemplate.of(self.cluster(), definition, rules, self.name());
    return wish.looksAtTasks() ? tasks.lookingAtTasks() : tasks;
  }

  private static String told(PlacementExplanation explanation) {
    return explanation.counts().entrySet().stream()
        .map(each -> "%d × %s".formatted(each.getValue(), each.getKey()))
        .collect(Collectors.joining(", ", explanation.reasons().size() + " instances: ", ""))
        .replace(PlacementExplanation.FITS, "fits, but was not chosen");
  }
}
