package dev.ordinal.kit;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.RoundListener;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.Turn;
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
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.scheduler.chain.Topology;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Offers the missing tasks of wishes to the engine, in one pass. */
final class WishRound {
  static final WaitReason NAME_IS_USED =
      new WaitReason.Invalid("a wish of this name has run already; choose another name");

  private static final String OPTION_PREFIX = "ordinal:";
  private static final Choice FIRST_FIT = Choice.by(new Strategy.FirstFit());

  private final Catalog seen;
  private final Scheduler.Identity self;
  private final Shares shares;
  private final WishQueue queue;
  private final Round round;
  private final StartedTasks started;
  private final Templates templates;
  private final Map<String, WaitReason> waiting = new LinkedHashMap<>();

  /** Whether the reasons for a lack of capacity are wanted. Each takes a look at every instance. */
  private final boolean explains;

  /**
   * Holds the last failure of each kind. A long queue has few kinds, so most of it is not planned.
   */
  private final Map<Kind, Failure> failures = new HashMap<>();

  /** Whether a reservation lends capacity, so that time limits decide what fits. */
  private final boolean isRoomLent;

  private int offered;
  private int leftToOthers;

  /** Wishes of one kind have the same {@link Shape}. A kind is much cheaper to find. */
  private record Kind(Size size, Map<String, String> options, Topology topology, int together) {}

  /** A size decides what a task needs. */
  private record Size(
      String definition, @Nullable Integer cpu, @Nullable Integer memory, @Nullable GpuNeed gpus) {
    static Size of(Wish.Run wish) {
      TaskSpec spec = wish.spec();
      return new Size(wish.definition(), spec.cpu(), spec.memory(), spec.gpus());
    }

    TaskSpec spec() {
      return new TaskSpec(cpu, memory, gpus, List.of(), Map.of(), Map.of());
    }
  }

  /**
   * A failure says why a wish had no place.
   *
   * @param placedBefore how many tasks of this pass had a place by then
   */
  private record Failure(
      Shape shape, Turn.Shortage shortage, Supplier<WaitReason> reason, int placedBefore) {
    /** Another wish may choose an instance that this one has declined. */
    boolean holdsForItsKind() {
      return shape.declined().isEmpty();
    }
  }

  WishRound(
      Engine engine,
      Catalog seen,
      Scheduler.Identity self,
      Shares shares,
      WishQueue queue,
      boolean explains) {
    this.explains = explains;
    this.isRoomLent = !ReservationRows.in(seen, self.cluster()).estimated().isEmpty();
    this.seen = seen;
    this.self = self;
    this.started = new StartedTasks(seen, self);
    this.shares = shares;
    this.queue = queue;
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

    started.prefetch(wishes.stream().limit(Dispatcher.STARTS_MAX));
    round.expect(sizes(wishes.subList(0, Math.min(wishes.size(), Dispatcher.STARTS_MAX))));
    for (int index = 0; index < wishes.size() && offered < Dispatcher.STARTS_MAX; index++) {
      Wish.Run wish = wishes.get(index);
      try {
        start(wish);
      } catch (ItemTooLargeException failure) {
        waiting.put(wish.name(), new WaitReason.Invalid(String.valueOf(failure.getMessage())));
      }
    }
    long refused = round.finish().stream().filter(ItemResult.Contended.class::isInstance).count();
    // A request would find the capacity still free that another copy is about to use.
    boolean hasReserved = leftToOthers == 0 && queue.reserve(this::request);
    if (offered < Dispatcher.STARTS_MAX && refused == 0) {
      queue.publish(); // Otherwise more wishes wait than this pass knows of.
    }
    return hasReserved || offered > 0;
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
            queue.owner(wish.name()),
            template,
            tasks.size(),
            wish.together(),
            tasks.getFirst().where(),
            whole(wish, tasks)
                .premise()
                .and(now ->
                    tasks.stream().noneMatch(task -> now.hasTask(self.cluster(), task.id())))));
  }

  private Kind kind(Wish.Run wish) {
    boolean mayBackfill = isRoomLent && failures.size() < Backfill.TRIES_MAX;
    Map<String, String> options =
        Maps.filterKeys(
            wish.spec().tags(),
            key ->
                key.startsWith(OPTION_PREFIX) && (mayBackfill || !key.equals(TaskLimits.RUN_TAG)));
    return new Kind(
        Size.of(wish), options, wish.spec().topology(), wish.together() ? wish.count() : 1);
  }

  private void start(Wish.Run wish) {
    Failure known = failures.isEmpty() || queue.holds(wish) ? null : failures.get(kind(wish));
    if (known != null && known.holdsForItsKind()) {
      block(wish, wish.count(), known);
      return;
    }

    switch (resolve(wish)) {
      case Templates.Valid(TaskTemplate tasks, _) ->
          offer(wish, missing(wish, wish.looksAtTasks() ? tasks.lookingAtTasks() : tasks));
      case Templates.Invalid(String problem) ->
          waiting.put(wish.name(), new WaitReason.Invalid(problem));
    }
  }

  private Map<Need, Integer> sizes(List<Wish.Run> wishes) {
    Map<Size, Integer> counts = new LinkedHashMap<>();
    wishes.forEach(wish -> counts.merge(Size.of(wish), wish.count(), Integer::sum));
    Map<Need, Integer> sizes = new LinkedHashMap<>();
    counts.forEach((size, count) -> {
      if (templates.resolve(size.definition(), size.spec()) instanceof Templates.Valid valid) {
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
    List<String> ids =
        IntStream.range(0, wish.count())
            .mapToObj(index -> self.taskId(wish.name(), index, attempt))
            .toList();
    List<TaskTemplate> ranks =
        row.isPresent() && ids.size() > 1
            ? GangRanks.of(queued, ids)
            : Collections.nCopies(ids.size(), queued);
    return IntStream.range(0, ids.size())
        .filter(rank -> !started.contains(ids.get(rank)))
        .mapToObj(rank -> new NewTask(ranks.get(rank), ids.get(rank), where(wish)))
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
    for (int index = 0; index < items.size(); index++) {
      WorkItem item =
          items
              .get(index)
              .usingReservation(queue.owner(wish.name()))
              .arrivedAt(queue.arrival(wish));
      boolean isOwn = shares.has(item.name());
      ItemResult result = (isOwn ? round.offer(item) : round.leaveToOthers(item)).orElse(null);
      if (result instanceof ItemResult.Blocked(_, _, NoPlace why)) {
        block(wish, tasks.size() - index, failure(wish, item, why));
        return;
      } else if (result == null && isOwn) {
        offered += item.tasks().size();
      } else if (result == null) {
        leftToOthers += item.tasks().size();
      }
    }
  }

  private void block(Wish.Run wish, int tasks, Failure failure) {
    queue.add(wish, failure.shape, tasks, failure.shortage);
    if (explains) {
      waiting.put(wish.name(), failure.reason.get());
    }
  }

  /** Wishes of one kind share their failure, until another task is placed. */
  private Failure failure(Wish.Run wish, WorkItem item, NoPlace why) {
    Failure known = failures.get(kind(wish));
    if (known != null
        && known.placedBefore == offered + leftToOthers
        && why.refusal() == null
        && known.shortage == Turn.Shortage.ROOM) {
      return known;
    }

    int together = item.tasks().size();
    Shape shape = why.task().template().shape(why.task().where(), together);
    Turn.Shortage shortage =
        switch (why.refusal()) {
          case WaitReason.Behind _ -> Turn.Shortage.RIVAL;
          case WaitReason.AtCeiling _, WaitReason.Paused _ -> Turn.Shortage.QUOTA;
          case null, default -> Turn.Shortage.ROOM;
        };
    Supplier<WaitReason> reason =
        Suppliers.memoize(() ->
            Objects.requireNonNullElseGet(
                why.refusal(),
                () -> why.reason().forGang(item.tasks().indexOf(why.task()), together)));
    Failure failure =
        new Failure(
            shape.declining(declined(shape, why)), shortage, reason, offered + leftToOthers);
    if (!queue.holds(wish)) {
      failures.put(kind(wish), failure);
    }
    return failure;
  }

  /** Returns the IDs of the instances that had capacity, but that the wish did not choose. */
  private List<String> declined(Shape shape, NoPlace why) {
    boolean hasRoom =
        why.refusal() != null
            ? shape.gang().fitsAmong(why.instances())
            : !ReservationRows.in(seen, self.cluster()).all().isEmpty()
                || new Planner(round.fleet(), new SplittableRandom(0))
                    .choose(shape.need(), shape.rules(), FIRST_FIT, List.of())
                    .isPresent();
    return hasRoom
        ? why.instances().stream().filter(shape::fits).map(Instance::id).toList()
        : List.of();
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
