package dev.ordinal.manager.catalog;

import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Stores the progress of tasks by group commit. Updates that arrive during one commit share the
 * next, and none waits for a timer. Each update is a group of its own, so a conflict repeats only
 * that one.
 *
 * <p>A transaction has at most one update of each task, the oldest. So a task's updates are stored
 * in their order, and each has its own order ID and event. The queue is bounded by the callers, who
 * all wait.
 */
@Internal
public final class TaskUpdates {
  private static final int UPDATES_MAX = 256;
  private static final int OPERATIONS_MAX = Transaction.OPERATIONS_MAX / 2;
  private static final int VALUE_BYTES_MAX = Transaction.BYTES_MAX / 4;
  private static final int ATTEMPTS_MAX = 30;

  private final ClusterStore store;
  private final OrdinalClient client;
  private final LongAdder stored = new LongAdder();
  private final LongAdder commits = new LongAdder();

  /** The unfinished updates of each task, oldest first. Guards itself and {@link #isRunning}. */
  private final SequencedMap<Name, Deque<Update>> queues = new LinkedHashMap<>();

  private boolean isRunning;

  TaskUpdates(ClusterStore store, OrdinalClient client) {
    this.store = store;
    this.client = client;
  }

  /** A change computes the progress of a task. If that ends it, {@code used} is stored too. */
  public record Change(BiFunction<Task, Catalog, Task.Progress> next, TaskTotals used) {}

  private static final class Update {
    final Name task;
    final Change change;
    final CompletableFuture<Void> done = new CompletableFuture<>();
    int attempts;

    /** Whether a counter has refused it before. */
    boolean wasRefused;

    /** Whether its last attempt has reserved the task's capacity, which takes a lease. */
    boolean keepsRoom;

    boolean mayKeepRoom = true;

    /** The ARN of the instance whose quarantines its last attempt has judged, if any. */
    @Nullable String judged;

    Update(Name task, Change change) {
      this.task = task;
      this.change = change;
    }
  }

  public void applyChange(String cluster, String task, Change change) {
    try {
      client.host().join(Objects.requireNonNull(applyAll(cluster, Map.of(task, change)).get(task)));
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
    }
  }

  /** The same for many tasks, by ID, which share commits. The caller must wait for all futures. */
  public Map<String, CompletableFuture<Void>> applyAll(
      String cluster, Map<String, Change> changes) {
    Map<String, CompletableFuture<Void>> done = new LinkedHashMap<>();
    synchronized (queues) {
      changes.forEach((task, change) -> {
        Update update = new Update(new Name(cluster, task), change);
        queues.computeIfAbsent(update.task, _ -> new ArrayDeque<>(1)).add(update);
        done.put(task, update.done);
      });
      if (!isRunning) {
        client.host().start("task-updates", Thread.ofVirtual().factory(), this::run);
        isRunning = true;
      }
    }
    return done;
  }

  /** The number of updates that have changed a task. */
  public long stored() {
    return stored.sum();
  }

  /** The number of transactions that stored them. */
  public long commits() {
    return commits.sum();
  }

  /** The number of updates that are not finished. */
  public int waiting() {
    synchronized (queues) {
      return queues.values().stream().mapToInt(Deque::size).sum();
    }
  }

  private void run() {
    for (List<Update> batch = next(List.of()); !batch.isEmpty(); batch = next(batch)) {
      try {
        commit(batch);
      } catch (RuntimeException | Error failure) {
        batch.forEach(update -> update.done.completeExceptionally(failure));
      }
    }
  }

  /** Removes the finished updates of the last batch, and returns the next one. */
  private List<Update> next(List<Update> last) {
    synchronized (queues) {
      for (Update update : last) {
        if (update.done.isDone()) {
          Deque<Update> queue = Objects.requireNonNull(queues.remove(update.task));
          queue.removeFirst();
          if (!queue.isEmpty()) {
            queues.put(update.task, queue);
          }
        }
      }
      isRunning = !queues.isEmpty();
      return queues.values().stream().limit(UPDATES_MAX).map(Deque::getFirst).toList();
    }
  }

  /** The local copy will do for a first attempt, because the commit validates what was read. */
  private void commit(List<Update> batch) {
    boolean isCurrent = batch.stream().anyMatch(update -> update.attempts > 0);
    Catalog seen = isCurrent ? store.current() : store.latest();
    Transaction.Builder transaction =
        Transaction.reading(seen.view().history(), seen.view().order())
            .policy(Policy.incremental());
    List<Update> sent = new ArrayList<>();
    Set<String> judged = new HashSet<>();
    int operations = 0;
    long bytes = 0;
    for (Update update : batch) {
      GroupView writes = draft(update, seen, isCurrent);
      if (update.judged != null && !judged.add(update.judged)) {
        continue; // Groups do not see each other, so it would overwrite the count of an earlier
        // one.
      }
      operations += writes.operations();
      bytes += writes.valueBytes();
      if (!sent.isEmpty() && (operations > OPERATIONS_MAX || bytes > VALUE_BYTES_MAX)) {
        break;
      }
      update.attempts++;
      if (writes.operations() > 0) {
        transaction.group(writes.group());
        sent.add(update);
      }
    }
    if (!sent.isEmpty()) {
      settle(sent, client.commit(transaction.build()));
    }
  }

  /** An update that fails or changes nothing is finished only if {@code seen} is current. */
  private GroupView draft(Update update, Catalog seen, boolean isCurrent) {
    GroupView writes = new GroupView(seen.view());
    Draft draft = new Draft(writes, seen.documents());
    try {
      draft
          .task(update.task.cluster(), update.task.name())
          .map(Versioned::value)
          .ifPresent(task -> {
            Task.Progress next = update.change.next().apply(task, draft);
            draft.update(task, next, update.change.used());
            update.judged =
                QuarantineWrites.afterUpdate(seen, draft, task, next)
                    ? task.containerInstanceArn()
                    : null;
            int plain = writes.operations();
            // The capacity of a victim is promised, even if it turns out to have ended by itself.
            if (update.mayKeepRoom && !update.wasRefused && !task.progress().wasPreempted()) {
              EngineForwards.ENGINE.reserveForReplacement(seen, draft, task, next);
            }
            update.keepsRoom = writes.operations() > plain;
          });
    } catch (RuntimeException failure) {
      if (isCurrent) {
        update.done.completeExceptionally(failure);
      }
      return new GroupView(seen.view());
    }
    if (isCurrent && writes.operations() == 0) {
      update.done.complete(null);
    }
    return writes;
  }

  private void settle(List<Update> sent, Outcome outcome) {
    boolean isRejected =
        outcome instanceof Outcome.NotAccepted || outcome instanceof Outcome.Invalid;
    if (isRejected && sent.stream().anyMatch(update -> update.keepsRoom)) {
      // A task must stop even if the store has no lease left.
      sent.forEach(update -> update.mayKeepRoom = false);
      return;
    }
    List<GroupOutcome> groups =
        switch (outcome) {
          case Outcome.Committed committed -> committed.groups();
          case Outcome.Refused refused -> refused.groups();
          case Outcome.TooOld _, Outcome.OutOfRange _ -> List.of();
          case Outcome.Invalid(String why) -> throw StoreErrors.refused(why);
          case Outcome other -> throw StoreErrors.unavailable(other.toString());
        };
    commits.add(outcome instanceof Outcome.Committed ? 1 : 0);
    Set<String> toRepair = new TreeSet<>();
    for (int index = 0; index < sent.size(); index++) {
      settle(
          sent.get(index),
          index < groups.size() ? groups.get(index) : new GroupOutcome.NotJudged(),
          toRepair);
    }
    if (outcome instanceof Outcome.Committed committed) {
      // The next batch may have the same tasks.
      Catalog _ = store.await(committed.order().value());
    }
    for (String cluster : toRepair) {
      EngineForwards.ENGINE.repairCounters(store, cluster);
    }
  }

  /** A wrong counter must not keep a task from stopping, so its cluster joins {@code toRepair}. */
  private void settle(Update update, GroupOutcome outcome, Set<String> toRepair) {
    if (outcome.isAccepted()) {
      stored.increment();
      update.done.complete(null);
    } else if (outcome instanceof Refusal why && !why.isConflict()) {
      if (update.keepsRoom && why.reason() instanceof RefusalReason.LeaseFull) {
        update.mayKeepRoom = false;
      } else if (update.wasRefused) {
        update.done.completeExceptionally(StoreErrors.refused(why.toString()));
      } else {
        update.wasRefused = true;
        toRepair.add(update.task.cluster());
      }
    } else if (update.attempts >= ATTEMPTS_MAX) {
      update.done.completeExceptionally(
          StoreErrors.refused("others changed the task %d times".formatted(update.attempts)));
    }
  }
}
