package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.launch.Engine;
import dev.ordinal.manager.launch.EngineSettings;
import dev.ordinal.manager.launch.ItemResult;
import dev.ordinal.manager.launch.NewTask;
import dev.ordinal.manager.launch.NoPlace;
import dev.ordinal.manager.launch.Round;
import dev.ordinal.manager.launch.RoundListener;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.launch.Where;
import dev.ordinal.manager.launch.WorkItem;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Offers the missing tasks of wishes to the engine, in one pass. */
final class WishRound {
  /** After so many tasks the policy is asked again. */
  private static final int TASKS_MAX = 1_000;

  private final Catalog seen;
  private final Scheduler.Identity self;
  private final Shares shares;
  private final Round round;
  private final SortedMap<String, WaitReason> waiting = new TreeMap<>();

  /** Wishes for the same definition share the reason, until another task is placed. */
  private final Map<TaskTemplate, WaitReason> reasons = new HashMap<>();

  private int offered;

  WishRound(Engine engine, Catalog seen, Scheduler.Identity self, Shares shares) {
    this.seen = seen;
    this.self = self;
    this.shares = shares;
    // A choice may depend on the policy's catalog, so the policy is asked again after a refusal.
    this.round = engine.round(self.cluster(), EngineSettings.ONE_ATTEMPT, RoundListener.NONE);
  }

  /** Why wishes have to wait, by name. */
  SortedMap<String, WaitReason> waiting() {
    return waiting;
  }

  /** Starts the wishes in this order, and returns whether there was anything to commit. */
  boolean start(List<Wish.Run> wishes) {
    Map<Need, Integer> sizes = new LinkedHashMap<>();
    for (Wish.Run wish : wishes.subList(0, Math.min(wishes.size(), TASKS_MAX))) {
      template(wish)
          .ifPresent(
              tasks -> sizes.merge(Needs.of(tasks.definition()), wish.count(), Integer::sum));
    }
    round.expect(sizes);
    for (int index = 0; index < wishes.size() && offered < TASKS_MAX; index++) {
      Wish.Run wish = wishes.get(index);
      template(wish).ifPresent(tasks -> offer(wish, missing(wish, tasks)));
    }
    var _ = round.finish();
    return offered > 0;
  }

  private List<NewTask> missing(Wish.Run wish, TaskTemplate template) {
    return IntStream.range(0, wish.count())
        .mapToObj(index -> self.taskId(wish.name(), index))
        .filter(id -> !seen.hasTask(self.cluster(), id))
        .map(id -> new NewTask(template, id, new Where.Chosen(wish.choice())))
        .toList();
  }

  private void offer(Wish.Run wish, List<NewTask> tasks) {

    List<WorkItem> items =
        wish.together()
            ? List.of(WorkItem.of(wish.name(), tasks))
            : tasks.stream().map(WorkItem::of).toList();
    for (WorkItem item : items) {
      boolean isOwn = shares.has(item.name());
      ItemResult result = (isOwn ? round.offer(item) : round.leaveToOthers(item)).orElse(null);
      if (result instanceof ItemResult.Blocked(_, _, NoPlace why)) {
        waiting.put(
            wish.name(),
            wish.together()
                ? why.reason().forGang(tasks.indexOf(why.task()), tasks.size())
                : reasons.computeIfAbsent(why.task().template(), _ -> why.reason()));
        return;
      } else if (result == null) {
        reasons.clear();
        offered += isOwn ? item.tasks().size() : 0;
      }
    }
  }

  /** Empty if the wish is not valid; it waits then. */
  private Optional<TaskTemplate> template(Wish.Run wish) {
    String problem = "there is no task definition " + wish.definition();
    try {
      Optional<TaskDefinition> definition = seen.definition(wish.definition());
      if (definition.isPresent()) {
        return Optional.of(template(wish, definition.get()));
      }
    } catch (EcsException invalid) {
      problem = String.valueOf(invalid.getMessage()).replaceFirst("\\.$", "");
    }
    waiting.put(wish.name(), new WaitReason.Invalid(problem));
    return Optional.empty();
  }

  private TaskTemplate template(Wish.Run wish, TaskDefinition definition) {
    Rules rules = PlacementRules.of(self.group(), definition);
    TaskTemplate tasks = TaskTemplate.of(self.cluster(), definition, rules, self.name());
    GpuNeed gpus = wish.gpus();
    if (gpus != null) {
      String first = definition.containerDefinitions().getFirst().name();
      Task.Overrides.OfContainer own =
          new Task.Overrides.OfContainer(
              first, null, null, null, null, null, null, GpuRequirements.of(gpus));
      tasks = tasks.with(new Task.Overrides(List.of(own), null));
    }
    return wish.looksAtTasks() ? tasks.lookingAtTasks() : tasks;
  }
}
