package dev.ordinal.replay.play;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import dev.ordinal.replay.measure.Attempt;
import dev.ordinal.replay.measure.TaskHistory;
import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A task of the trace during one run. */
final class PlayedTask {
  private static final Pattern NOT_IN_NAMES = Pattern.compile("[^A-Za-z0-9_-]");
  private static final int NAME_LENGTH_MAX = 80;
  private static final int DIGITS = String.valueOf(Trace.TASKS_MAX).length();

  /** Schedulers that stop each other's tasks would never end. */
  private static final int ATTEMPTS_MAX = 1_000;

  private final int number;
  private final TraceTask task;
  private final Contender owner;
  private final List<Attempt> attempts = new ArrayList<>();

  PlayedTask(int number, TraceTask task, Contender owner) {
    this.number = number;
    this.task = task;
    this.owner = owner;
  }

  TraceTask task() {
    return task;
  }

  Contender owner() {
    return owner;
  }

  /** The name of its next submission. Names sort by arrival, and each runs once. */
  String nextName() {
    return name(attempts.size());
  }

  /** The name of the submission that has started last. */
  String lastName() {
    return name(attempts.size() - 1);
  }

  private String name(int attempt) {
    return Strings.padStart(String.valueOf(number), DIGITS, '0')
        + "-"
        + Ascii.truncate(NOT_IN_NAMES.matcher(task.name()).replaceAll("_"), NAME_LENGTH_MAX, "")
        + (attempt == 0 ? "" : "-" + attempt);
  }

  void started(List<String> instances, long now) {
    if (attempts.size() == ATTEMPTS_MAX) {
      throw new IllegalArgumentException(
          "task %s was stopped %d times; a scheduler seems to stop tasks without end"
              .formatted(task.name(), ATTEMPTS_MAX));
    }
    attempts.add(new Attempt(instances, new Period(now, Trace.NEVER), false));
  }

  void ended(long now, boolean preempted) {
    Attempt last = attempts.removeLast();
    long from = last.held().from();
    attempts.add(new Attempt(last.instances(), new Period(from, Math.max(from, now)), preempted));
  }

  TaskHistory history() {
    return new TaskHistory(task, owner.name(), attempts);
  }
}
