package dev.ordinal.engine;

import dev.ordinal.engine.preemption.BlockedWork;
import dev.ordinal.engine.provisioning.QueuePass;
import dev.ordinal.engine.provisioning.WaitingUnit;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts the waiting tasks of {@code RunTask} in one cluster, and stops those that have waited too
 * long. Every manager does that. Each change depends on the task's row, so only one takes effect.
 * For one thread.
 */
final class RequestScheduler {
  /** A pass starts at most so many tasks. Their commits cause the next pass. */
  private static final int TASKS_MAX = 1_000;

  /** Amazon ECS allows no longer {@code stoppedReason}. */
  private static final int REASON_LENGTH_MAX = 1_024;

  private final Engine engine;
  private final ClusterStore store;
  private final String cluster;
  private final BlockedWork<WaitingUnit> blocked;

  /** A unit that must stop, with its reason. */
  private record Failure(WaitingUnit unit, String reason) {}

  RequestScheduler(Engine engine, String cluster) {
    this.engine = engine;
    this.store = engine.store();
    this.cluster = cluster;
    this.blocked =
        new BlockedWork<>(engine.preemption(cluster), WaitingUnit.OWNER_PREFIX, WaitingUnit::name);
  }

  /** Makes one pass, and returns whether any task has waited. */
  boolean pass() {
    Catalog seen = store.latest();
    List<WaitingUnit> units = WaitingUnit.all(seen, cluster);
    blocked.begin(ReservationRows.in(seen, cluster), units, _ -> true);
    if (units.isEmpty()) {
      return false;
    }
    Round round = engine.round(cluster);
    QueuePass pass = new QueuePass(seen, cluster, item -> offer(round, item));
    pass.run(units, TASKS_MAX);
    var _ = round.finish();

    List<Failure> failures = new ArrayList<>();
    pass.invalid()
        .forEach(each -> failures.add(new Failure(each.unit(), WaitWords.line(each.why()))));
    long waitSeconds = LimitRows.of(seen, cluster).waitSeconds();
    long dueMillis = engine.clock().millis() - TimeUnit.SECONDS.toMillis(waitSeconds);
    for (QueuePass.Blocked each : pass.blocked()) {
      WaitingUnit unit = each.unit();
      if (unit.since().millis() <= dueMillis) {
        failures.add(new Failure(unit, overLimit(waitSeconds, pass.reason(each))));
      } else if (blocked.holds(unit) || pass.neverFits(each).isEmpty()) {
        blocked.lacksRoom(unit, unit.entitlement());
      }
    }
    stop(failures);
    boolean _ =
        blocked.reserve(unit -> unit.since().millis(), unit -> Optional.of(unit.request(seen)));
    return true;
  }

  /** A manager of 0.4.0 may have started a waiting task, for a repeated request. */
  private Optional<ItemResult> offer(Round round, WorkItem item) {
    Optional<ItemResult> result = round.offer(item);
    if (result.orElse(null) instanceof ItemResult.Obsolete) {
      item.tasks().forEach(task -> dequeueIfStarted(task.id()));
    }
    return result;
  }

  private void dequeueIfStarted(String id) {
    Catalog now = store.latest();
    UnplacedRows.waiting(now, cluster, id)
        .filter(_ -> now.hasTask(cluster, id))
        .ifPresent(row -> store.update(draft -> UnplacedRows.dequeue(draft, row.task())));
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
