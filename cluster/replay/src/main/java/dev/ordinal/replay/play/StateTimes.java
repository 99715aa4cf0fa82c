package dev.ordinal.replay.play;

import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.testkit.loop.EventLoop;
import java.util.function.Function;

/** Puts the times of the trace into states. Those of the cluster include simulated latencies. */
record StateTimes(TraceClock clock, Function<String, PlayedTask> byName) {
  private static final long ORIGIN = EventLoop.START.toEpochMilli();

  State.Builder exact(State part) {
    State.Builder state = part.toBuilder().setTime(moment(clock.now()));
    for (Job.Builder job : state.getJobsBuilderList()) {
      PlayedTask played = byName.apply(job.getName());
      job.setSubmittedAt(moment(played.task().arrival()))
          .setAttainedSeconds((double) played.attained() / TraceClock.SECOND);
      if (job.hasRunningSince()) {
        job.setRunningSince(moment(played.lastStart()));
      }
    }
    return state;
  }

  /** Returns the first time of the trace that has reached a wake-up. A past one takes a second. */
  long wakeUp(double seconds) {
    if (seconds <= moment(clock.now())) {
      return clock.now() + TraceClock.SECOND;
    }
    long nearest = Math.round(seconds * TraceClock.SECOND) - ORIGIN;
    return moment(nearest) < seconds ? nearest + 1 : nearest;
  }

  private static double moment(long time) {
    return (double) (ORIGIN + time) / TraceClock.SECOND;
  }
}
