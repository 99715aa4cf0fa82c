package dev.ordinal.replay.measure;

import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** What became of one task in a run. Its attempts are in order. */
public record TaskHistory(TraceTask task, String scheduler, List<Attempt> attempts) {
  /** Otherwise a few very short tasks would decide the mean slowdown. */
  private static final long SLOWDOWN_MILLIS_MIN = 10_000;

  public TaskHistory {
    attempts = List.copyOf(attempts);
  }

  /** Whether it still waited when the run ended. */
  public boolean isLeftWaiting() {
    return attempts.isEmpty() || attempts.getLast().preempted();
  }

  /** The times in which it waited. */
  List<Period> waits() {
    List<Period> waits = new ArrayList<>();
    long since = task.arrival();
    for (Attempt attempt : attempts) {
      waits.add(new Period(since, attempt.held().from()));
      since = attempt.held().until();
    }
    if (isLeftWaiting()) {
      waits.add(new Period(since, Trace.NEVER));
    }
    return waits;
  }

  /** Their sum in a run that ends at {@code end}. */
  long waited(long end) {
    return waits().stream()
        .mapToLong(wait -> Math.max(0, Math.min(end, wait.until()) - wait.from()))
        .sum();
  }

  /** Its time in the cluster against its own run time, which counts as 10 s at least. */
  double slowdown(long end) {
    double own = task.duration() == Trace.NEVER ? end - task.arrival() : task.duration();
    double inCluster = own + waited(end) + (double) lost() / task.terms().count();
    if (hasEnded(Attempt.End.COMPLETED) || hasTimedOut()) {
      own = hasTimedOut() ? (double) task.terms().limitMillis() : own;
      inCluster = (double) (attempts.getLast().held().until() - task.arrival());
    }
    return Math.max(1, inCluster / Math.max(own, SLOWDOWN_MILLIS_MIN));
  }

  /** How long its tasks have run in vain, in all. */
  long lost() {
    return task.terms().count() * attempts.stream().mapToLong(Attempt::lost).sum();
  }

  public boolean isGivenUp() {
    return hasEnded(Attempt.End.GIVEN_UP);
  }

  /** Whether its last attempt was stopped at its time limit. */
  public boolean hasTimedOut() {
    return isGivenUp() && attempts.getLast().held().length() >= task.terms().limitMillis();
  }

  /** The time from its arrival to its end, if it has completed. */
  OptionalLong completion() {
    return hasEnded(Attempt.End.COMPLETED)
        ? OptionalLong.of(attempts.getLast().held().until() - task.arrival())
        : OptionalLong.empty();
  }

  private boolean hasEnded(Attempt.End how) {
    return !attempts.isEmpty() && attempts.getLast().end() == how;
  }

  Stream<Attempt> preemptions() {
    return attempts.stream().filter(Attempt::preempted);
  }
}
