package dev.ordinal.kit;

import com.google.common.collect.Maps;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.RoundListener;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Offers the missing tasks of wishes to the engine, in one pass. */
final class WishRound {
  /** After so many tasks the policy is asked again. */
  private static final int TASKS_MAX = 1_000;

  static final WaitReason NAME_IS_USED =
      new WaitReason.Invalid("a wish of this name has run already; choose another name");

  private static final Choice FIRST_FIT = Choice.by(new Strategy.FirstFit());

  private final Catalog seen;
  private final Scheduler.Identity self;
  private final Shares shares;
  private final WishPreemption preemption;
  private final Round round;
  private final StartedTasks started;
  private final Templates templates;
  private final Map<String, WaitReason> waiting = new LinkedHashMap<>();

  /** Wishes of the same shape share the reason, until another task is placed. */
  private final Map<Shape, WaitReason> reasons = new HashMap<>();

  /**
   * The shapes that fit on no instance. A long queue has few shapes, so most of it is not planned.
   */
  private final Map<Shape, WaitReason> withoutRoom = new HashMap<>();

  /** Whether the reasons for a lack of room are wanted. Each takes a look at every instance. */
  private final boolean explains;

  /** If they are not, this is all that is known of a shape. */
  private final Map<Shape, Boolean> mayFit = new HashMap<>();

  /** These wishes have found no room even by backfill. */
  private final Set<Limited> blockedLimits = new HashSet<>();

  private int offered;

  private boolean hasLeftToOthers;

  private record Limited(Shape shape, int count, Map<String, String> tags) {
    static Limited of(Wish.Run wish) {
      return new Limited(
          Shape.of(wish),
          wish.count(),
          Maps.filterKeys(
              wish.spec().tags(), Set.of(TaskLimits.RUN_TAG, Entitlement.SHARE_TAG)::contains));
    }
  }

  /** What decides where the tasks of a wish fit. */
  private record Shape(
      String definition, @Nullable Integer cpu, @Nullable Integer memory, @Nullable GpuNeed gpus) {
    static Shape of(Wish.Run wish) {
      TaskSpec spec = wish.spec();
      return new Shape(wish.definition(), spec.cpu(), spec.memory(), spec.gpus());
    }

    TaskSpec spec() {
      return new TaskSpec(cpu, memory, gpus, List.of(), Map.of(), Map.of());
    }
  }

  WishRound(
      Engine engine,
      Catalog seen,
      Scheduler.Identity self,
      Shares shares,
      WishPreemption preemption,
      boolean explains) {
    this.explains = explains;
    this.seen = seen;
    this.self = self;
    this.started = new StartedTasks(seen, self);
    this.shares = shares;
    this.preemption = preemption;
    this.templates = new Templates(seen, self.cluster(), self.name());
    // A choice may depend on the policy's catalog, so the policy is asked again after a refusal.
    this.round = engine.round(self.cluster(), EngineSettings.ONE_ATTEMPT, RoundListener.NONE);
  }

  /** Why wishes have to wait, by name. */
  Map<String, WaitReason> waiting() {
    return waiting;
  }

  /** Starts the wishes in this order, and returns whether there was anything to commit. */
  boolean start(List<Wish.Run> wishes) {
    preemption.begin(wishes, shares);
    started.prefetch(wishes.stream().limit(TASKS_MAX));
    round.expect(sizes(wishes.subList(0, Math.min(wishes.size(), TASKS_MAX))));
    for (int index = 0; index < wishes.size() && offered < TASKS_MAX; index++) {
      Wish.Run wish = wishes.get(index);
      try {
        start(wish);
      } catch (ItemTooLargeException failure) {
        waiting.put(wish.name(), new WaitReason.Invalid(String.valueOf(failure.getMessage())));
      }
    }
    var _ = round.finish();
    // A claim would find the room still free that another copy is about to use.
    return (!hasLeftToOthers && preemption.reserve(this::request)) || offered > 0;
  }

  /** It is void if a task has started since the policy's catalog. The next pass asks again. */
  private Optional<PreemptionRequest> request(Wish.Run wish) {
    if (!(resolve(wish) instanceof Templates.Valid(TaskTemplate template, _))) {
      return Optional.empty();
    }
    List<NewTask> tasks = missing(wish, template);
    if (tasks.isEmpty() || isNameUsed(wish, tasks)) {
      return Optional.empty();
    }
    return Optional.of(
        new PreemptionRequest(
            preemption.owner(wish.name()),
            template,
            tasks.size(),
            wish.together(),
            tasks.getFirst().where(),
            whole(wish, tasks)
                .premise()
                .and(now ->
                    tasks.stream().noneMatch(task -> now.hasTask(self.cluster(), task.id())))));
  }

  private boolean fitsSomewhere(Shape shape) {
    return !(templates.resolve(shape.definition(), shape.spec()) instanceof Templates.Valid valid)
        || new Planner(round.fleet(), new SplittableRandom(0))
            .choose(valid.need(), valid.template().rules(), FIRST_FIT, List.of())
            .isPresent();
  }

  private void start(Wish.Run wish) {
    // Such a wish may fit where others of its shape do not.
    boolean hasMoreRoom = preemption.holds(wish) || mayBackfill(wish);
    if (!explains && !hasMoreRoom && !mayFit.computeIfAbsent(Shape.of(wish), this::fitsSomewhere)) {
      preemption.lacksRoom(wish);
      return;
    }
    WaitReason known =
        hasMoreRoom || (wish.together() && wish.count() > 1)
            ? null
            : withoutRoom.get(Shape.of(wish));
    if (known != null) {
      waiting.put(wish.name(), known);
      preemption.lacksRoom(wish);
      return;
    }
    switch (resolve(wish)) {
      case Templates.Valid(TaskTemplate tasks, _) ->
          offer(wish, missing(wish, wish.looksAtTasks() ? tasks.lookingAtTasks() : tasks));
      case Templates.Invalid(String problem) ->
          waiting.put(wish.name(), new WaitReason.Invalid(problem));
    }
  }

  private boolean mayBackfill(Wish.Run wish) {
    return wish.spec().tags().containsKey(TaskLimits.RUN_TAG)
        && !ReservationRows.in(seen, self.cluster()).estimated().isEmpty()
        && blockedLimits.size() < Backfill.TRIES_MAX
        && !blockedLimits.contains(Limited.of(wish));
  }

  private Map<Need, Integer> sizes(List<Wish.Run> wishes) {
    Map<Shape, Integer> shapes = new LinkedHashMap<>();
    wishes.forEach(wish -> shapes.merge(Shape.of(wish), wish.count(), Integer::sum));
    Map<Need, Integer> sizes = new LinkedHashMap<>();
    shapes.forEach((shape, count) -> {
      if (templates.resolve(shape.definition(), shape.spec()) instanceof Templates.Valid valid) {
        sizes.merge(valid.need(), count, Integer::sum);
      }
    });
    return sizes;
  }

  private List<NewTask> missing(Wish.Run wish, TaskTemplate template) {
    Optional<AttemptRow> row = attemptOf(wish).map(RowChange::value);
    int attempt = row.map(AttemptRow::attempt).orElse(0);
    TaskTemplate queued =
        row.flatMap(each -> queuedAt(wish, each))
            .map(time -> template.with(template.options().queuedAt(time)))
            .orElse(template);
    return IntStream.range(0, wish.count())
        .mapToObj(index -> self.taskId(wish.name(), index, attempt))
        .filter(id -> !started.contains(id))
        .map(id -> new NewTask(queued, id, where(wish)))
        .toList();
  }

  /** Returns since when a submission waits for the attempt that is about to start. */
  private Optional<Moment> queuedAt(Wish.Run wish, AttemptRow starting) {
    return seen.on(AttemptRow.shelf(self.cluster(), self.name()), wish.changes().getFirst().name())
        .map(AttemptRow::queuedFrom)
        .or(() -> starting.submission().submittedAt().map(time -> new Moment(time.toEpochMilli())));
  }

  private static Where.Chosen where(Wish.Run wish) {
    return new Where.Chosen(wish.choice(), wish.spec().topology());
  }

  /** Returns whether a wish that can only start whole has some of its tasks already. */
  private static boolean isNameUsed(Wish.Run wish, List<NewTask> missing) {
    return missing.size() < wish.count() && (!wish.changes().isEmpty() || where(wish).isForGang());
  }

  private void offer(Wish.Run wish, List<NewTask> tasks) {
    if (isNameUsed(wish, tasks)) {
      waiting.put(wish.name(), NAME_IS_USED);
      return;
    }
    List<WorkItem> items =
        wish.together() ? List.of(whole(wish, tasks)) : tasks.stream().map(WorkItem::of).toList();
    for (WorkItem plain : items) {
      WorkItem item = plain.usingReservation(preemption.owner(wish.name()));
      boolean isOwn = shares.has(item.name());
      ItemResult result = (isOwn ? round.offer(item) : round.leaveToOthers(item)).orElse(null);
      if (result instanceof ItemResult.Blocked) {
        blockedLimits.add(Limited.of(wish));
        preemption.lacksRoom(wish);
      }
      if (!explains && result instanceof ItemResult.Blocked) {
        return;
      } else if (result instanceof ItemResult.Blocked(_, _, NoPlace why) && why.refusal() != null) {
        waiting.put(wish.name(), why.refusal());
        return;
      } else if (result instanceof ItemResult.Blocked(_, _, NoPlace why)) {
        waiting.put(
            wish.name(),
            item.tasks().size() > 1
                ? why.reason().forGang(tasks.indexOf(why.task()), tasks.size())
                : reason(Shape.of(wish), why));
        return;
      } else if (result == null) {
        reasons.clear();
        hasLeftToOthers |= !isOwn;
        mayFit.values().removeIf(fits -> fits);
        offered += isOwn ? item.tasks().size() : 0;
      }
    }
  }

  private WaitReason reason(Shape shape, NoPlace why) {
    WaitReason reason = reasons.computeIfAbsent(shape, _ -> why.reason());
    if (reason instanceof WaitReason.NoPlace none && none.declined() == 0) {
      withoutRoom.put(shape, reason);
    }
    return reason;
  }

  private WorkItem whole(Wish.Run wish, List<NewTask> tasks) {
    WorkItem item = WorkItem.of(wish.name(), tasks);
    for (RowChange<?> change : wish.changes()) {
      item = change.addTo(item, seen);
    }
    Optional<RowChange<AttemptRow>> attempt = attemptOf(wish);
    return attempt.isPresent() ? attempt.get().addTo(item, seen) : item;
  }

  private Optional<RowChange<AttemptRow>> attemptOf(Wish.Run wish) {
    return AttemptRow.starting(seen, new TaskQueue(self.cluster(), self.name()), wish);
  }

  private Templates.Resolved resolve(Wish.Run wish) {
    if (!wish.together() && where(wish).isForGang()) {
      return new Templates.Invalid(
          "only a gang can have distinct instances or the same attribute; add allOrNone()");
    }
    try {
      wish.changes().forEach(RowChange::check);
    } catch (RuntimeException invalid) {
      return new Templates.Invalid("its row cannot be stored: " + invalid.getMessage());
    }
    return templates.resolve(wish.definition(), wish.spec());
  }
}
