package dev.ordinal.replay.trace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * Changes a trace so that it fills its cluster.
 *
 * @param skip the time after the first arrival whose tasks are left out
 * @param compress divides the times of arrival, which are then rounded down to seconds
 * @param load multiplies the number of tasks
 * @param endless whether tasks never end
 */
public record Pressure(Duration skip, long compress, double load, boolean endless) {

  private static final long SECOND = 1_000;

  /** Returns the changed trace, whose first task arrives at 0. */
  public Trace applyTo(Trace trace, long seed) {
    long first = trace.tasks().getFirst().arrival();
    List<TraceTask> kept =
        trace.tasks().stream().filter(task -> task.arrival() - first >= skip.toMillis()).toList();
    if (kept.isEmpty()) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "--skip leaves no task: the last one arrives %,d s after the first",
              (trace.lastArrival() - first) / SECOND));
    }
    List<TraceTask> loaded = loaded(kept, new Random(seed));
    long start = compressed(loaded.stream().mapToLong(TraceTask::arrival).min().orElseThrow());
    List<TraceTask> tasks =
        loaded.stream()
            .map(task -> task.arrivingAt(compressed(task.arrival()) - start))
            .map(task -> endless ? task.limitedTo(null).lasting(Trace.NEVER) : task)
            .toList();
    return new Trace(
        trace.source() + words(trace.tasks().size() - kept.size()),
        trace.instances(),
        tasks,
        trace.end(),
        trace.notes());
  }

  private long compressed(long arrival) {
    return arrival / SECOND / compress * SECOND;
  }

  /** A copy takes its arrival from another task, so the trace keeps its busy and quiet times. */
  private List<TraceTask> loaded(List<TraceTask> tasks, Random random) {
    long wanted = Math.max(1, Math.round(tasks.size() * load));
    Trace.requireTasksWithinLimit(wanted);
    List<TraceTask> chosen = new ArrayList<>();
    for (int index = 0; index < tasks.size(); index++) {
      if (random.nextInt(tasks.size() - index) < wanted - chosen.size()) {
        chosen.add(tasks.get(index));
      }
    }
    while (chosen.size() < wanted) {
      TraceTask original = tasks.get(random.nextInt(tasks.size()));
      long arrival = tasks.get(random.nextInt(tasks.size())).arrival();
      // No name in a file has a slash.
      chosen.add(original.named(original.name() + "/" + chosen.size()).arrivingAt(arrival));
    }
    return chosen;
  }

  private String words(int skipped) {
    return (skipped == 0 ? "" : String.format(Locale.ROOT, ", from task %,d on", skipped + 1))
        + (compress == 1 ? "" : String.format(Locale.ROOT, ", compressed %,d times", compress))
        + (load == 1 ? "" : ", at " + load + " times the load")
        + (endless ? ", with endless tasks" : "");
  }
}
