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
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Need;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
  private final Templates templates;
  private final SortedMap<String, WaitReason> waiting = new TreeMap<>();

  /** Wishes of the same shape share the reason, until another task is placed. */
  private final Map<Shape, WaitReason> reasons = new HashMap<>();

  private int offered;

  private record Shape(String definition, Need need) {}

  WishRound(Engine engine, Catalog seen, Scheduler.Identity self, Shares shares) {
    this.seen = seen;
    this.self = self;
    this.shares = shares;
    this.templates = new Templates(seen, self.cluster(), self.name());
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
      if (templates.resolve(wish.definition(), wish.spec()) instanceof Templates.Valid valid) {
        sizes.merge(valid.need(), wish.count(), Integer::sum);
      }
    }
    round.expect(sizes);
    for (int index = 0; index < wishes.size() && offered < TASKS_MAX; index++) {
      Wish.Run wish = wishes.get(index);
      switch (resolve(wish)) {
        case Templates.Valid(TaskTemplate tasks, _) ->
            offer(wish, missing(wish, wish.looksAtTasks() ? tasks.lookingAtTasks() : tasks));
        case Templates.Invalid(String problem) ->
            waiting.put(wish.name(), new WaitReason.Invalid(problem));
      }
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
        wish.together() ? List.of(whole(wish, tasks)) : tasks.stream().map(WorkItem::of).toList();
    for (WorkItem item : items) {
      boolean isOwn = shares.has(item.name());
      ItemResult result = (isOwn ? round.offer(item) : round.leaveToOthers(item)).orElse(null);
      if (result instanceof ItemResult.Blocked(_, _, NoPlace why)) {
        waiting.put(
            wish.name(),
            item.tasks().size() > 1
                ? why.reason().forGang(tasks.indexOf(why.task()), tasks.size())
                : reasons.computeIfAbsent(
                    new Shape(wish.definition(), why.need()), _ -> why.reason()));
        return;
      } else if (result == null) {
        reasons.clear();
        offered += isOwn ? item.tasks().size() : 0;
      }
    }
  }

  private WorkItem whole(Wish.Run wish, List<NewTask> tasks) {
    WorkItem item = WorkItem.of(wish.name(), tasks);
    for (RowChange<?> change : wish.changes()) {
      item = change.addTo(item, seen);
    }
    return item;
  }

  private Templates.Resolved resolve(Wish.Run wish) {
    try {
      wish.changes().forEach(RowChange::check);
    } catch (RuntimeException invalid) {
      return new Templates.Invalid("its row cannot be stored: " + invalid.getMessage());
    }
    return templates.resolve(wish.definition(), wish.spec());
  }
}
