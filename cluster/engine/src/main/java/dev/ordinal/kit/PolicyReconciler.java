package dev.ordinal.kit;

import com.google.common.collect.Maps;
import dev.ordinal.common.Printable;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.manager.waiting.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the wishes of a {@link Policy}. Wishes whose tasks exist are not planned again. */
final class PolicyReconciler implements Reconciler {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);

  private final ClusterStore store;
  private final Scheduler.Identity self;
  private final Policy policy;
  private final Engine engine;
  private final WishQueue wishQueue;
  private final Name group;
  private final QueueReader queue;
  private final QueueAttempts attempts;
  private final FulfilledWishes fulfilled = new FulfilledWishes();
  private volatile Map<String, WaitReason> waiting = Map.of();

  /** When this copy records its reasons again; 0: in this pass. */
  private long recordAtMillis;

  PolicyReconciler(ClusterStore store, Scheduler.Identity self, Policy policy) {
    this.store = store;
    this.self = self;
    this.policy = policy;
    TaskQueue own = new TaskQueue(self.cluster(), self.name());
    this.queue = new QueueReader(own);
    this.attempts = new QueueAttempts(store, self, own);
    this.engine = new Engine(store, self.realm());
    this.wishQueue = new WishQueue(engine, self);
    this.group = new Name(self.cluster(), self.group());
  }

  /** Why wishes had to wait in the last pass, by name. */
  SortedMap<String, String> waiting() {
    return Maps.transformValues(new TreeMap<>(waiting), WaitWords::line);
  }

  @Override
  public List<Name> all(Catalog seen) {
    attempts.readAll(seen);
    fulfilled.doubtSome(seen.view().history());
    return List.of(group);
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    boolean hasAttempts = attempts.note(change);
    if (change.groups().contains(group)
        && !change.others().contains(ArchiveKeys.BYTES)
        && change.tasks().stream().anyMatch(task -> !seen.hasTask(task.cluster(), task.name()))) {
      fulfilled.doubtAll();
      return List.of(group);
    }
    return hasAttempts || policy.isAffectedBy(change) || queue.isAffectedBy(change)
        ? List.of(group)
        : List.of();
  }

  /** A policy may wait for a time, so it is asked once a second. */
  @Override
  public Duration pauseMax() {
    return Duration.ofSeconds(1);
  }

  @Override
  public Revisit reconcile(Catalog before, Name item, Shares shares) {
    Catalog seen = attempts.review(before) ? store.latest() : before;
    List<Task> unwanted = new ArrayList<>();
    List<Wish.Run> open = new ArrayList<>();
    List<Wish.Run> done = new ArrayList<>();
    Map<String, WaitReason> reasons = new LinkedHashMap<>();
    List<WaitingTask> queued =
        queue.read(seen, (name, problem) -> reasons.put(name, new WaitReason.Invalid(problem)));
    Catalog own =
        Archive.including(ReservationRows.seenBy(seen, self.cluster(), wishQueue.owner("")));
    Policy.Input input = new Policy.Input(own, self.cluster(), queued, engine.clock().instant());
    List<Wish> wishes = policy.wishes(input);
    StartedTasks started = new StartedTasks(seen, self);
    started.prefetch(
        wishes.stream()
            .flatMap(wish ->
                wish instanceof Wish.Run run && !isOfQueue(run) && !fulfilled.contains(run)
                    ? Stream.of(run)
                    : Stream.empty()));
    for (Wish wish : wishes) {
      switch (wish) {
        case Wish.Stop(Task task) -> unwanted.add(task);
        case Wish.Run run when isFulfilled(started, run) -> {
          done.add(run);
          if (!run.changes().stream().allMatch(change -> change.isDoneIn(seen))) {
            reasons.put(run.name(), WishRound.NAME_IS_USED);
          }
        }
        case Wish.Run run -> open.add(run);
      }
    }
    fulfilled.replace(done);
    wishQueue.begin(open, queued, shares);
    WishRound round =
        new WishRound(
            engine, seen, self, shares, wishQueue, !(policy instanceof UnexplainedPolicy));
    boolean hasActed = round.start(open);
    hasActed |= stop(seen, unwanted, reasons);
    reasons.putAll(round.waiting());
    tell(reasons);
    return hasActed ? Revisit.NEXT : Revisit.SOON;
  }

  private static boolean isOfQueue(Wish.Run wish) {
    return !wish.changes().isEmpty() && wish.changes().getFirst().isOfQueue();
  }

  private boolean isFulfilled(StartedTasks started, Wish.Run wish) {
    if (isOfQueue(wish)) {
      return false; // Its start would have taken it out of the queue.
    }
    return fulfilled.contains(wish)
        || IntStream.range(0, wish.count())
            .allMatch(index -> started.contains(self.taskId(wish.name(), index)));
  }

  /** Returns whether there was anything to stop. */
  private boolean stop(Catalog seen, List<Task> unwanted, Map<String, WaitReason> reasons) {
    List<Task> due = new ArrayList<>();
    for (Task task : unwanted) {
      if (task.progress().isToStop()) {
        continue;
      }
      if (isProtected(seen, task)) {
        reasons.put("stop-" + task.id(), new WaitReason.Protected());
      } else if (due.size() < Wish.Run.COUNT_MAX) {
        due.add(task);
      }
    }
    if (!due.isEmpty()) {
      store.update(draft -> due.forEach(task -> stop(draft, task)));
    }
    return !due.isEmpty();
  }

  private void stop(Draft draft, Task task) {
    if (task.group().equals(self.group())) {
      draft.stop(task);
    } else if (!isProtected(draft, task)) {
      Entitlement own = Entitlement.ofGroup(self.group());
      draft.stop(
          task.clusterName(),
          task.id(),
          new Preemptor(self.group(), own.share(), own.precedence()).reason());
    }
  }

  private boolean isProtected(Catalog seen, Task task) {
    return seen.protection(task.clusterName(), task.id(), new Moment(engine.clock().millis()))
        .isPresent();
  }

  private void tell(Map<String, WaitReason> reasons) {
    // Many wishes share one reason object, so each pair of them is compared once.
    IdentityHashMap<WaitReason, WaitReason> alike = new IdentityHashMap<>();
    reasons.forEach((wish, reason) -> {
      WaitReason before = waiting.get(wish);
      if (before != null && (before.equals(alike.get(reason)) || reason.isLike(before))) {
        alike.put(reason, before);
      } else {
        recordAtMillis = 0;
        LOG.atInfo()
            .addKeyValue("wish", Printable.of(wish))
            .addKeyValue("reason", () -> Printable.line(WaitWords.line(reason)))
            .log("no place");
      }
    });
    if (reasons.size() != waiting.size()) {
      recordAtMillis = 0;
    }
    waiting = reasons;
    // Copies with different wishes must not answer each other's records with commits.
    long now = engine.clock().millis();
    if (now >= recordAtMillis) {
      WaitRecords.recorder(store, self.cluster(), Waiting.Kind.WISH)
          .recordAll(self.name(), new TreeMap<>(reasons), new Moment(now));
      recordAtMillis = now + Waiting.REFRESH_MILLIS;
    }
  }
}
