package dev.ordinal.replay.source;

import dev.ordinal.manager.model.Task;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows tasks from their arrival to their end. Until it starts, a task waits in a named queue
 * under a key.
 */
final class TaskLog {
  private final Set<Life> lives = new LinkedHashSet<>();
  private final Map<String, SequencedMap<String, Life>> queues = new HashMap<>();
  private final Map<String, Life> running = new HashMap<>();
  private int withdrawn;

  /** What is known of a task before it starts. */
  record Request(String scheduler, String taskClass, int priority, Demand demand) {}

  /** Where a task waits. */
  record Place(String queue, String key) {}

  private static final class Life {
    private final Request request;
    private final long arrival;
    private final List<Attempt> attempts = new ArrayList<>();
    private Demand demand;
    private boolean isPinned;

    Life(Request request, long arrival) {
      this.request = request;
      this.arrival = arrival;
      this.demand = request.demand();
    }

    void endAttempt(long until, boolean preempted) {
      Attempt last = attempts.removeLast();
      attempts.add(
          new Attempt(
              last.instances().getFirst(), new Period(last.held().from(), until), preempted));
    }

    long duration() {
      if (attempts.isEmpty() || attempts.getLast().preempted()) {
        return Trace.NEVER;
      }
      Period held = attempts.getLast().held();
      return held.until() == Trace.NEVER ? Trace.NEVER : held.until() - held.from();
    }
  }

  /** Does nothing if a task waits there already. */
  void arrive(Place place, Request request, long time) {
    queue(place.queue()).computeIfAbsent(place.key(), _ -> create(request, time));
  }

  /** The keys in a queue, the oldest first. It is a view. */
  SequencedSet<String> waiting(String queue) {
    return queue(queue).sequencedKeySet();
  }

  /** The task that waits there, if any, is no longer wanted. */
  void withdraw(Place place) {
    Life life = queue(place.queue()).remove(place.key());
    if (life != null && life.attempts.isEmpty()) {
      lives.remove(life);
      withdrawn++;
    } else if (life != null) {
      Attempt last = life.attempts.removeLast();
      life.attempts.add(new Attempt(last.instances(), last.held(), Attempt.End.GIVEN_UP, 0));
    }
  }

  /** The task that waits at one place, if any, goes on waiting at another. */
  void move(Place from, Place to) {
    Life life = queue(from.queue()).remove(from.key());
    if (life != null) {
      queue(to.queue()).put(to.key(), life);
    }
  }

  void withdrawAll(String queue) {
    List.copyOf(waiting(queue)).forEach(key -> withdraw(new Place(queue, key)));
    queues.remove(queue);
  }

  /** Starts the task that waits at {@code place}. If none does, it arrives now. */
  void start(Task task, Place place, Request request, long now) {
    Life waited = queue(place.queue()).remove(place.key());
    Life life = waited == null ? create(request, now) : waited;
    life.demand = request.demand();
    run(task, life, now);
  }

  /** Starts a task whose instance a replay must not choose anew. */
  void startPinned(Task task, Request request, long now) {
    Life life = create(request, now);
    life.isPinned = true;
    run(task, life, now);
  }

  int size() {
    return lives.size();
  }

  boolean isRunning(Task task) {
    return running.containsKey(task.id());
  }

  void end(Task task, long now) {
    Objects.requireNonNull(running.remove(task.id())).endAttempt(now, false);
  }

  /** The task waits again. A pinned one does so as a new task. */
  void preempt(Task task, Place place, long now) {
    Life life = Objects.requireNonNull(running.remove(task.id()));
    life.endAttempt(now, !life.isPinned);
    queue(place.queue()).put(place.key(), life.isPinned ? create(life.request, now) : life);
  }

  List<TaskHistory> histories() {
    List<TaskHistory> histories = new ArrayList<>();
    for (Life life : lives) {
      Request request = life.request;
      TraceTask task =
          new TraceTask(
              "task-" + histories.size(),
              request.taskClass(),
              request.priority(),
              life.demand,
              life.arrival,
              life.duration(),
              life.isPinned ? life.attempts.getFirst().instances().getFirst() : null,
              Terms.PLAIN);
      histories.add(new TaskHistory(task, request.scheduler(), life.attempts));
    }
    return histories;
  }

  List<String> notes() {
    return Stream.of(
            note(
                "Tasks that keep their instance, as daemons or from before the span",
                lives.stream().filter(life -> life.isPinned).count()),
            note(
                "Tasks that had not finished by the end, and so never end in the replay",
                lives.stream()
                    .filter(life -> !life.isPinned && life.duration() == Trace.NEVER)
                    .count()),
            note("Tasks that were withdrawn before they started, and are left out", withdrawn))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<String> note(String which, long count) {
    return count == 0
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "%s: %,d.", which, count));
  }

  private void run(Task task, Life life, long now) {
    life.attempts.add(new Attempt(task.instanceId(), new Period(now, Trace.NEVER), false));
    running.put(task.id(), life);
  }

  private Life create(Request request, long arrival) {

    Life life = new Life(request, arrival);
    lives.add(life);
    return life;
  }

  private SequencedMap<String, Life> queue(String name) {
    return queues.computeIfAbsent(name, _ -> new LinkedHashMap<>());
  }
}
