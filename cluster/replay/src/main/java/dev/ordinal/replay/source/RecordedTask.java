package dev.ordinal.replay.source;

import com.google.common.collect.Comparators;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Speeds;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceInstance;
import dev.ordinal.replay.trace.TraceTask;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What became of one task of a real cluster, or of the gang of a job. */
final class RecordedTask {
  final long arrival;
  final List<Attempt> attempts = new ArrayList<>();
  TaskLog.Request request;
  boolean isPinned;

  /** The number of its tasks that have not stopped. */
  private int live;

  private Attempt.End end = Attempt.End.NONE;

  RecordedTask(TaskLog.Request request, long arrival) {
    this.request = request;
    this.arrival = arrival;
  }

  /** Adds a task to its attempt, or begins one. */
  void start(String instance, long now) {
    List<String> instances =
        new ArrayList<>(live++ == 0 ? List.of() : attempts.removeLast().instances());
    instances.add(instance);
    end = Attempt.End.NONE;
    attempts.add(new Attempt(instances, new Period(now, Trace.NEVER), end, 0));
  }

  /** Ends a task, and returns whether that ends the attempt. The worst end of a gang counts. */
  boolean stop(Attempt.End how, long now) {
    end = Comparators.max(end, how);
    if (--live == 0) {
      Attempt last = attempts.removeLast();
      Period held = new Period(last.held().from(), now);
      attempts.add(
          new Attempt(
              last.instances(), held, end, end == Attempt.End.COMPLETED ? 0 : held.length()));
    }
    return live == 0;
  }

  boolean hasEnded() {
    return !attempts.isEmpty() && live == 0 && !attempts.getLast().preempted();
  }

  /**
   * Returns its history. Its duration is the work that its attempts have done.
   *
   * @param restartCost null: each attempt has run from the start
   */
  TaskHistory history(
      String name, Map<String, TraceInstance> instances, @Nullable Duration restartCost) {
    List<Attempt> judged = new ArrayList<>();
    double work = 0;
    for (Attempt each : attempts) {
      long held = each.held().length();
      long overhead =
          restartCost == null || judged.isEmpty() ? 0 : Math.min(held, restartCost.toMillis());
      boolean isKept = restartCost != null || !each.preempted();
      // A time limit does not count the pull of an image.
      long ran =
          each.end() == Attempt.End.GIVEN_UP ? held : Math.min(held, request.terms().limitMillis());
      List<TraceInstance> hosts =
          each.instances().stream().flatMap(id -> Stream.ofNullable(instances.get(id))).toList();
      work += isKept ? (double) Math.max(0, ran - overhead) * Speeds.of(request.terms(), hosts) : 0;
      boolean isSaved = isKept && (each.preempted() || each.end() == Attempt.End.COMPLETED);
      judged.add(
          new Attempt(each.instances(), each.held(), each.end(), isSaved ? overhead : each.lost()));
    }
    TraceTask task =
        new TraceTask(
            name,
            request.taskClass(),
            request.priority(),
            request.demand(),
            arrival,
            hasEnded() ? (long) work : Trace.NEVER,
            isPinned ? attempts.getFirst().instances().getFirst() : null,
            request.terms());
    return new TaskHistory(task, request.scheduler(), judged);
  }
}
