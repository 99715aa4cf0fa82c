package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuUse;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.agent.runtime.UseCounters;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.usage.TaskTotals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** Samples one task from the start of its first container to the end of its last. Thread-safe. */
final class UsageMeter {
  private final Host host;
  private final PayloadMessage.OfTask task;
  private final TaskSandbox sandbox;

  /** The latest run of each container that can be measured, by name. */
  private final Map<String, CountedRun> runs = new ConcurrentSkipListMap<>();

  private int restarts;

  /** Null until a container can be measured. */
  private @Nullable UseTally tally;

  private Optional<TaskUsage> latest = Optional.empty();
  private long latestNanos;
  private @Nullable TaskTotals totals;

  UsageMeter(Host host, PayloadMessage.OfTask task, TaskSandbox sandbox) {
    this.host = host;
    this.task = task;
    this.sandbox = sandbox;
  }

  /**
   * Measures a container from now on.
   *
   * @param isAdopted whether an earlier agent has started it
   * @return whether it is the first, so that the caller must call {@link #run}
   */
  boolean watch(String name, RunningContainer container, boolean isAdopted)
      throws InterruptedException {
    Optional<RunningContainer.Gauge> gauge = container.gauge();
    if (gauge.isEmpty()) {
      return false;
    }
    CountedRun earlier = runs.get(name);
    runs.put(
        name, new CountedRun(gauge.get(), earlier == null ? Optional.empty() : earlier.read()));
    synchronized (this) {
      restarts += earlier == null ? 0 : 1;
      if (tally != null) {
        return false;
      }
      tally = new UseTally(host.nanoTime(), isAdopted);
      return true;
    }
  }

  /** Samples until it is interrupted. */
  void run() throws InterruptedException {
    Duration pause = UseTally.PAUSE_MIN;
    while (true) {
      host.sleep(pause);
      pause = note(read(), pause);
    }
  }

  private Optional<UseCounters> read() throws InterruptedException {
    Optional<UseCounters> whole = sandbox.counters();
    if (whole.isPresent()) {
      return whole;
    }
    List<UseCounters> parts = new ArrayList<>();
    for (CountedRun each : runs.values()) {
      each.read().ifPresent(parts::add);
    }
    return parts.stream().reduce(UseCounters::plus);
  }

  private synchronized Duration note(Optional<UseCounters> counters, Duration pause) {
    UseTally sums = Objects.requireNonNull(tally);
    latestNanos = host.nanoTime();
    latest = Optional.empty();
    if (totals == null && counters.isPresent() && counters.get().memoryBytes() > 0) {
      sums.add(latestNanos, counters.get());
      latest =
          sums.cpu()
              .map(cpu ->
                  new TaskUsage(
                      Realm.name(Realm.Kind.TASK, task.arn()),
                      cpu,
                      counters.get().memoryBytes(),
                      restarts,
                      sums.gpus(latestNanos).orElse(null)));
    }
    return sums.pause(latestNanos, pause);
  }

  /** Adds a sample of the task's GPUs. */
  synchronized void noteGpus(GpuUse use) {
    if (tally != null && totals == null) {
      tally.addGpus(host.nanoTime(), use);
    }
  }

  /** Empty if the task has no recent sample. */
  synchronized Optional<TaskUsage> latest() {
    return latest.filter(
        _ -> totals == null && host.nanoTime() - latestNanos < TaskUsage.Samples.AGE_MAX.toNanos());
  }

  /** Takes the totals. All containers must have ended, and the sandbox must still exist. */
  void finish() throws InterruptedException {
    Optional<UseCounters> last = read();
    boolean isWhole = sandbox.counters().isPresent();
    boolean hasGap = !isWhole && !runs.values().stream().allMatch(CountedRun::wasRead);
    boolean isFinal = isWhole || runs.values().stream().allMatch(CountedRun::isCurrent);
    synchronized (this) {
      UseTally sums = tally;
      if (sums != null) {
        totals =
            hasGap || last.isEmpty()
                ? TaskTotals.UNKNOWN
                : sums.end(host.nanoTime(), last.get(), isFinal);
      }
    }
  }

  /** Empty unless a measured task has ended. */
  synchronized Optional<TaskTotals> totals() {
    return Optional.ofNullable(totals);
  }
}
