package dev.ordinal.replay.source;

import com.google.common.collect.Maps;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Terms;
import dev.ordinal.replay.trace.TraceInstance;
import java.time.Duration;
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
import org.jspecify.annotations.Nullable;

/**
 * Follows tasks from their arrival to their end. Until it starts, a task waits in a named queue
 * under a key.
 */
final class TaskLog {
  private final Set<RecordedTask> lives = new LinkedHashSet<>();
  private final Map<String, SequencedMap<String, RecordedTask>> queues = new HashMap<>();
  private final Map<String, RecordedTask> running = new HashMap<>();

  /** Holds the gangs that run, by their group. */
  private final Map<String, RecordedTask> gangs = new HashMap<>();

  private final Tally tally = new Tally();
  private int withdrawn;

  /** What is known of a task before it starts. */
  record Request(String scheduler, String taskClass, int priority, Demand demand, Terms terms) {
    Request(String scheduler, String taskClass, int priority, Demand demand, Entitlement who) {
      this(
          scheduler,
          taskClass,
          priority,
          demand,
          new Terms(1, who.share(), who.precedence(), null));
    }

    /** Returns it with the size and the terms that are known later. */
    Request updated(Request later) {
      return new Request(scheduler, taskClass, priority, later.demand, later.terms);
    }
  }

  /** Where a task waits. */
  record Place(String queue, String key) {}

  /** A task that waits there already keeps its arrival, class and priority. */
  void arrive(Place place, Request request, long time) {
    RecordedTask life =
        queue(place.queue()).computeIfAbsent(place.key(), _ -> create(request, time));
    life.request = life.request.updated(request);
  }

  /** The keys in a queue, the oldest first. It is a view. */
  SequencedSet<String> waiting(String queue) {
    return queue(queue).sequencedKeySet();
  }

  /** The task that waits there, if any, is no longer wanted. */
  void withdraw(Place place) {
    RecordedTask life = queue(place.queue()).remove(place.key());
    if (life != null && life.attempts.isEmpty()) {
      lives.remove(life);
      withdrawn++;
    } else if (life != null) {
      Attempt last = life.attempts.removeLast();
      life.attempts.add(new Attempt(last.instances(), last.held(), Attempt.End.GIVEN_UP, 0));
    }
  }

  /** The task that waits at one place, if any, replaces that at another. */
  void move(Place from, Place to) {
    RecordedTask life = queue(from.queue()).remove(from.key());
    if (life != null) {
      Optional.ofNullable(queue(to.queue()).put(to.key(), life)).ifPresent(lives::remove);
    }
  }

  void withdrawAll(String queue) {
    List.copyOf(waiting(queue)).forEach(key -> withdraw(new Place(queue, key)));
    queues.remove(queue);
  }

  /** Starts the task that waits at {@code place}. If none does, it arrives now. */
  void start(Task task, Place place, Request request, long now) {
    RecordedTask waited =
        gangs.getOrDefault(place.queue(), queue(place.queue()).remove(place.key()));
    RecordedTask life = waited == null ? create(request, now) : waited;
    life.request = life.request.updated(request);
    if (request.terms().count() > 1) {
      gangs.put(place.queue(), life);
    }
    run(task, life, now);
  }

  /** Starts a task whose instance a replay must not choose anew. */
  void startPinned(Task task, Request request, long now) {
    RecordedTask life = create(request, now);
    life.isPinned = true;
    run(task, life, now);
  }

  /** See {@link Tally#count}. */
  void count(String kind, String name) {
    tally.count(kind, name);
  }

  int size() {
    return lives.size();
  }

  boolean isRunning(Task task) {
    return running.containsKey(task.id());
  }

  /** After an interruption, the task waits at {@code place}. A pinned one arrives anew instead. */
  void stop(Task task, Attempt.End how, Place place, long now) {
    RecordedTask life = Objects.requireNonNull(running.remove(task.id()));
    if (life.stop(life.isPinned ? Attempt.End.COMPLETED : how, now)) {
      gangs.remove(place.queue(), life);
      if (!life.hasEnded()) {
        queue(place.queue()).put(place.key(), life);
      }
    }
  }

  List<TaskHistory> histories(List<TraceInstance> instances, @Nullable Duration restartCost) {
    Map<String, TraceInstance> byId = Maps.uniqueIndex(instances, TraceInstance::name);
    List<TaskHistory> histories = new ArrayList<>();
    lives.forEach(
        life -> histories.add(life.history("task-" + histories.size(), byId, restartCost)));
    return histories;
  }

  List<String> notes() {
    Stream<String> own =
        Stream.of(
                note(
                    "Tasks that keep their instance, as daemons or from before the span",
                    lives.stream().filter(life -> life.isPinned).count()),
                note(
                    "Tasks that had not finished by the end, and so never end in the replay",
                    lives.stream().filter(life -> !life.isPinned && !life.hasEnded()).count()),
                note("Tasks that were withdrawn before they started, and are left out", withdrawn))
            .flatMap(Optional::stream);
    return Stream.concat(tally.notes().stream(), own).toList();
  }

  private static Optional<String> note(String which, long count) {
    return count == 0
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "%s: %,d.", which, count));
  }

  private void run(Task task, RecordedTask life, long now) {
    life.start(task.instanceId(), now);
    running.put(task.id(), life);
  }

  private RecordedTask create(Request request, long arrival) {

    RecordedTask life = new RecordedTask(request, arrival);
    lives.add(life);
    return life;
  }

  private SequencedMap<String, RecordedTask> queue(String name) {
    return queues.computeIfAbsent(name, _ -> new LinkedHashMap<>());
  }
}
