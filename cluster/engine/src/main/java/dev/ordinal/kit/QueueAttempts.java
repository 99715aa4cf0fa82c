package dev.ordinal.kit;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.attempt.EndCause;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees the submissions of a queue through to their outcome. One that was preempted or lost its
 * machine returns to the queue. It has no retries, so any other end is final. For one thread.
 */
final class QueueAttempts {
  private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
  private static final int BATCH_MAX = 200;
  private static final String RESTARTING =
      Task.STOPPED_BY_SCHEDULER + " (restart of the submission)";

  private final ClusterStore store;
  private final Scheduler.Identity self;
  private final TaskQueue queue;

  /** Holds the IDs of the tasks of each started submission, and the way back. */
  private final Map<String, List<String>> tasksByName = new HashMap<>();

  private final Map<String, String> namesByTask = new HashMap<>();

  /** These submissions have changed. */
  private final Set<String> due = new LinkedHashSet<>();

  QueueAttempts(ClusterStore store, Scheduler.Identity self, TaskQueue queue) {
    this.store = store;
    this.self = self;
    this.queue = queue;
  }

  /** Makes all submissions due, because changes may have been missed. */
  void readAll(Catalog seen) {
    due.addAll(tasksByName.keySet());
    queue.attempts().names(seen, "").filter(name -> !name.contains("/")).forEach(due::add);
  }

  /** Notes a transaction, and returns whether it concerns a submission that has started. */
  boolean note(Touched change) {
    int before = due.size();
    due.addAll(change.on(queue.attempts()));
    change.on(queue.shelf()).stream().filter(tasksByName::containsKey).forEach(due::add);
    change.tasks().stream()
        .map(task -> namesByTask.get(task.name()))
        .filter(Objects::nonNull)
        .forEach(due::add);
    return due.size() > before;
  }

  /** Takes the next step for each submission that is due, and returns whether there was any. */
  boolean review(Catalog seen) {
    List<String> changing = List.copyOf(due).stream().filter(name -> look(seen, name)).toList();
    for (int done = 0; done < changing.size(); ) {
      List<String> batch = changing.subList(done, Math.min(changing.size(), done + BATCH_MAX));
      done +=
          store.change(draft ->
              draft.changeSome(
                  batch, (own, name) -> step(own, name).ifPresent(write -> write.accept(own))));
    }
    return !changing.isEmpty();
  }

  /** Indexes a submission, and returns whether it has a step to take. It stays due until then. */
  private boolean look(Catalog seen, String name) {
    Optional<AttemptRow> row = seen.on(queue.attempts(), name);
    Optional.ofNullable(tasksByName.remove(name))
        .ifPresent(ids -> ids.forEach(namesByTask::remove));
    row.map(each -> each.taskIds(self))
        .ifPresent(ids -> {
          tasksByName.put(name, ids);
          ids.forEach(id -> namesByTask.put(id, name));
        });
    boolean hasStep = step(seen, name).isPresent();
    if (!hasStep) {
      due.remove(name);
    }
    return hasStep;
  }

  private Optional<Consumer<Draft>> step(Catalog seen, String name) {
    AttemptRow row = seen.on(queue.attempts(), name).orElse(null);
    if (row == null) {
      return Optional.empty();
    } else if (row.queuedFrom() == null) {
      return afterStart(seen, name, row);
    }
    boolean isWithdrawn = queue.shelf().version(seen, name) == 0;
    return isWithdrawn ? Optional.of(forgetting(name)) : Optional.empty();
  }

  /** Tasks that have started together start again together, so an interruption stops them all. */
  private Optional<Consumer<Draft>> afterStart(Catalog seen, String name, AttemptRow row) {
    List<Task> tasks =
        Archive.including(seen).tasks(self.cluster(), row.taskIds(self).stream()).toList();
    List<Task> running = tasks.stream().filter(task -> !task.progress().isToStop()).toList();
    List<AttemptEnd> ends =
        tasks.stream()
            .filter(task -> task.progress().isToStop())
            .map(task -> end(seen, task))
            .toList();
    if (ends.stream()
        .anyMatch(end -> end.cause() == EndCause.PERSON && !end.description().equals(RESTARTING))) {
      return Optional.of(forgetting(name));
    } else if (tasks.stream().allMatch(task -> task.progress().isStopped())) {
      return Optional.of(afterEnd(name, row, outcome(ends)));
    }
    return ends.stream().anyMatch(AttemptEnd::isInterruption) && !running.isEmpty()
        ? Optional.of(
            draft -> running.forEach(task -> draft.stop(self.cluster(), task.id(), RESTARTING)))
        : Optional.empty();
  }

  /** The tasks may have been stopped for a victim that had already succeeded. */
  private static AttemptEnd outcome(List<AttemptEnd> ends) {
    AttemptEnd end = ends.isEmpty() ? AttemptEnd.UNKNOWN : AttemptEnd.ofGang(ends);
    return end.description().equals(RESTARTING)
        ? new AttemptEnd(EndCause.PREEMPTION, false, false, RESTARTING)
        : end;
  }

  private Consumer<Draft> afterEnd(String name, AttemptRow row, AttemptEnd end) {
    return switch (row.attempts().after(end, 0)) {
      case Attempts.Succeeded() -> forgetting(name);
      case Attempts.Retry(Attempts counted, Duration pause) ->
          draft -> {
            Moment until = new Moment(now().millis() + pause.toMillis());
            row.queued(unusedAttempt(draft, row), counted, until).requeue(draft, queue, name);
          };
      case Attempts.Failed(_, String reason) ->
          end.isInterruption()
              ? forgetting(name).andThen(_ -> logGivingUp(name, reason))
              : forgetting(name);
    };
  }

  /** The cluster may still remember the attempts of an earlier submission of this name. */
  private int unusedAttempt(Catalog seen, AttemptRow row) {
    return Stream.iterate(row.attempt() + 1, attempt -> attempt + 1)
        .filter(
            attempt -> !new StartedTasks(seen, self).contains(self.taskId(row.wish(), 0, attempt)))
        .findFirst()
        .orElseThrow();
  }

  private Consumer<Draft> forgetting(String name) {
    return draft -> draft.delete(queue.attempts(), name);
  }

  private static void logGivingUp(String name, String reason) {
    LOG.atWarn()
        .addKeyValue("submission", Printable.of(name))
        .addKeyValue("reason", Printable.line("it " + reason))
        .log("giving up a submission");
  }

  private static AttemptEnd end(Catalog seen, Task task) {
    return AttemptEnd.of(task, _ -> Charges.definition(seen, task));
  }

  private Moment now() {
    return new Moment(store.host().clock().millis());
  }
}
