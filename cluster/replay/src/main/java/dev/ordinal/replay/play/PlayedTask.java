package dev.ordinal.replay.play;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.attempt.EndCause;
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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A task of the trace during one run. */
final class PlayedTask {
  private static final Pattern NOT_IN_NAMES = Pattern.compile("[^A-Za-z0-9_-]");
  private static final int NAME_LENGTH_MAX = 80;
  private static final int DIGITS = String.valueOf(Trace.TASKS_MAX).length();

  /** A run would never end if its schedulers let no task get further. */
  private static final int FUTILE_ATTEMPTS_MAX = 1_000;

  private final int number;
  private final TraceTask task;
  private final Contender owner;
  private final @Nullable Duration restartCost;
  private final List<Attempt> attempts = new ArrayList<>();
  private Attempts counted = Attempts.NONE;

  /** The part of its duration that its checkpoint holds. */
  private double saved;

  /** The speed of its last attempt. */
  private double speed = 1;

  /** Whether its last attempt needs longer than its time limit. */
  private boolean overruns;

  private long attained;
  private int futileAttempts;

  PlayedTask(int number, TraceTask task, Contender owner, @Nullable Duration restartCost) {
    this.number = number;
    this.task = task;
    this.owner = owner;
    this.restartCost = restartCost;
  }

  TraceTask task() {
    return task;
  }

  Contender owner() {
    return owner;
  }

  /** The name of its job or submission. Names sort by arrival. */
  String name() {
    return Strings.padStart(String.valueOf(number), DIGITS, '0')
        + "-"
        + Ascii.truncate(NOT_IN_NAMES.matcher(task.name()).replaceAll("_"), NAME_LENGTH_MAX, "");
  }

  int starts() {
    return attempts.size();
  }

  long lastStart() {
    return attempts.getLast().held().from();
  }

  /** How long its ended attempts have held capacity. */
  long attained() {
    return attained;
  }

  /** Begins an attempt, and returns when that ends by itself or at its time limit. */
  long start(List<TraceInstance> instances, long now) {
    if (futileAttempts == FUTILE_ATTEMPTS_MAX) {
      throw new IllegalArgumentException(
          "task %s was stopped %d times without progress; let it run longer%s"
              .formatted(
                  task.name(),
                  FUTILE_ATTEMPTS_MAX,
                  restartCost == null ? ", or keep its progress with --checkpoint" : ""));
    }
    attempts.add(
        new Attempt(
            instances.stream().map(TraceInstance::name).toList(),
            new Period(now, Trace.NEVER),
            Attempt.End.NONE,
            0));
    speed = Speeds.of(task.terms(), instances);
    long needed =
        isEndless()
            ? Trace.NEVER
            : overhead() + Math.round(Math.max(0, (double) task.duration() - saved) / speed);
    long held = Math.min(needed, task.terms().limitMillis());
    overruns = held < needed;
    return held == Trace.NEVER ? held : now + held;
  }

  boolean overruns() {
    return overruns;
  }

  /** Ends its attempt, and returns what its scheduler will make of that. */
  Attempts.Verdict end(AttemptEnd how, long now) {
    Attempts.Verdict verdict = task.isPinned() ? new Attempts.Succeeded() : counted.after(how, 0);
    Attempt.End end =
        switch (verdict) {
          case Attempts.Succeeded _ -> Attempt.End.COMPLETED;
          case Attempts.Failed _ -> Attempt.End.GIVEN_UP;
          case Attempts.Retry retry -> {
            counted = retry.attempts();
            yield Attempt.End.INTERRUPTED;
          }
        };
    // A task writes its checkpoint when it is told to stop, so a lost machine leaves none.
    boolean keepsProgress =
        end == Attempt.End.COMPLETED || (restartCost != null && how.cause() == EndCause.PREEMPTION);
    long held = now - lastStart();
    long gained = keepsProgress ? Math.max(0, held - overhead()) : 0;
    saved += (double) gained * speed;
    attained += held;
    futileAttempts = (isEndless() ? held : gained) > 0 ? 0 : futileAttempts + 1;
    Attempt last = attempts.removeLast();
    attempts.add(new Attempt(last.instances(), new Period(now - held, now), end, held - gained));
    return verdict;
  }

  private boolean isEndless() {
    return task.duration() == Trace.NEVER;
  }

  /** The time at the beginning of its present attempt in which it gets no further. */
  private long overhead() {
    return restartCost == null || starts() == 1 ? 0 : restartCost.toMillis();
  }

  TaskHistory history() {
    return new TaskHistory(task, owner.name(), attempts);
  }
}
