package dev.ordinal.engine;

import dev.ordinal.engine.provisioning.RequestQueue;
import dev.ordinal.engine.provisioning.WaitingUnit;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.EmptyCluster;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Starts the waiting tasks of {@code RunTask} in one cluster, and stops those that have waited too
 * long. Every manager does that. Each change depends on the task's row, so only one takes effect.
 * For one thread.
 */
final class RequestScheduler {
  /** Amazon ECS allows no longer {@code stoppedReason}. */
  private static final int REASON_LENGTH_MAX = 1_024;

  private final Engine engine;
  private final ClusterStore store;
  private final String cluster;
  private final Dispatcher dispatcher;

  /** A unit that must stop, with its reason. */
  private record Failure(WaitingUnit unit, String reason) {}

  RequestScheduler(Engine engine, String cluster) {
    this.engine = engine;
    this.store = engine.store();
    this.cluster = cluster;
    this.dispatcher = engine.dispatcher(cluster, Entitlement.RUN_TASK);
  }

  /** Makes one pass, and returns whether any task has waited. */
  boolean pass() {
    Catalog seen = store.latest();
    RequestQueue queue = new RequestQueue(seen, cluster);
    boolean _ =
        dispatcher.serve(
            RequestQueue.SPEC,
            queue.backlog(),
            () -> new EmptyCluster(seen, cluster),
            (turns, isFixed) -> start(queue, turns, isFixed),
            queue::request);

    List<Failure> failures = new ArrayList<>(overdue(queue));
    queue.invalid().forEach((unit, why) -> failures.add(new Failure(unit, WaitWords.line(why))));
    stop(failures);
    return !queue.units().isEmpty();
  }

  private void start(RequestQueue queue, List<Turn> turns, boolean isFixed) {
    Round round = engine.round(cluster);
    turns.forEach(turn -> offer(round, queue, turn, isFixed));
    for (ItemResult result : round.finish()) {

      if (result instanceof ItemResult.Obsolete || result instanceof ItemResult.Committed) {
        queue.backlog().remove(Objects.requireNonNull(result.item().reservation()));
      }
    }
  }

  private void offer(Round round, RequestQueue queue, Turn turn, boolean isFixed) {
    WaitingUnit unit = queue.unit(turn.work().owner());
    WorkItem item;
    try {
      item = unit.item(store.latest(), turn.places(), isFixed);
    } catch (EcsException notValid) {
      queue.reject(unit, notValid);
      return;
    }

    try {
      var _ = round.offer(item);
    } catch (ItemTooLargeException tooLarge) {
      queue.reject(unit, tooLarge);
    }
  }

  /** Returns the units that have reached the limit of their wait, and still have no place. */
  private List<Failure> overdue(RequestQueue before) {
    Catalog seen = store.latest();
    Moment now = new Moment(engine.clock().millis());
    long waitSeconds = LimitRows.of(seen, cluster).waitSeconds();
    Predicate<WaitingUnit> isOverdue =
        unit -> now.millis() - unit.since().millis() >= TimeUnit.SECONDS.toMillis(waitSeconds);
    if (before.units().stream().noneMatch(isOverdue)) {
      return List.of();
    }

    return new RequestQueue(seen, cluster)
        .forecast(now).values().stream()
            .distinct()
            .filter(wait -> isOverdue.test(wait.unit()))
            .map(wait -> new Failure(wait.unit(), overLimit(waitSeconds, wait.reason().get())))
            .toList();
  }

  private static String overLimit(long waitSeconds, WaitReason why) {
    return "%s of %d s for the wait for room. %s"
        .formatted(Task.OVER_LIMIT, waitSeconds, WaitWords.line(why));
  }

  private void stop(List<Failure> failures) {
    int done = 0;
    while (done < failures.size()) {
      List<Failure> rest = failures.subList(done, failures.size());
      done += store.change(draft -> draft.changeSome(rest, RequestScheduler::stop));
    }
  }

  private static void stop(Draft draft, Failure failure) {
    if (failure.unit().isAsIn(draft)) {
      String reason = Phrases.cut(failure.reason(), REASON_LENGTH_MAX);
      for (UnplacedTask row : failure.unit().rows()) {
        UnplacedRows.put(draft, row.failed(reason, draft.documents().now()));
      }
    }
  }
}
