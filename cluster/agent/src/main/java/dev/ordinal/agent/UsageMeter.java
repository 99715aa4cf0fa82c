package dev.ordinal.agent;

import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Measures one task, only when somebody asks. Thread-safe. */
final class UsageMeter {
  private static final long UNITS_A_CORE = 1_024;

  /** The bounds of the time over which the use of CPU is averaged. */
  private static final Duration WINDOW_MIN = Duration.ofMillis(250);

  private static final Duration WINDOW_MAX = Duration.ofMinutes(2);

  private final Host host;
  private final PayloadMessage.OfTask task;
  private final TaskSandbox sandbox;
  private final AtomicInteger restarts = new AtomicInteger();
  private volatile @Nullable Sample last;

  UsageMeter(Host host, PayloadMessage.OfTask task, TaskSandbox sandbox) {
    this.host = host;
    this.task = task;
    this.sandbox = sandbox;
  }

  /** The counters of the running containers, by name, and their memory together. */
  record Sample(long nanoTime, Map<String, Long> cpuNanos, long memoryBytes) {
    /** Reads statistics in Docker's form. */
    static Sample of(long nanoTime, Map<String, JsonNode> stats) {
      Map<String, Long> cpu = new HashMap<>();
      stats.forEach(
          (name, each) -> cpu.put(name, each.at("/cpu_stats/cpu_usage/total_usage").asLong(0)));
      return new Sample(nanoTime, cpu, stats.values().stream().mapToLong(Sample::workingSet).sum());
    }

    /** Leaves out the inactive page cache, which cgroups v1 and v2 name differently. */
    private static long workingSet(JsonNode stats) {
      JsonNode memory = stats.path("memory_stats");
      long cache =
          memory
              .at("/stats/total_inactive_file")
              .asLong(memory.at("/stats/inactive_file").asLong(0));
      return Math.max(0, memory.path("usage").asLong(0) - cache);
    }

    /** In units. A counter falls when its container restarts, and then counts as idle. */
    long cpuSince(Sample before) {
      long used =
          cpuNanos.entrySet().stream()
              .mapToLong(each ->
                  Math.max(
                      0,
                      each.getValue()
                          - before.cpuNanos.getOrDefault(each.getKey(), each.getValue())))
              .sum();
      return Math.round((double) used * UNITS_A_CORE / (nanoTime - before.nanoTime));
    }
  }

  void countRestart() {
    restarts.incrementAndGet();
  }

  /** Empty if no container runs. */
  Optional<TaskUsage> measure() throws InterruptedException {
    Sample before = last;
    if (before == null || host.nanoTime() - before.nanoTime() > WINDOW_MAX.toNanos()) {
      before = sample();
    }
    if (before.cpuNanos().isEmpty()) {
      return Optional.empty();
    }
    Duration rest = WINDOW_MIN.minusNanos(host.nanoTime() - before.nanoTime());
    if (rest.isPositive()) {
      host.sleep(rest);
    }
    Sample now = sample();
    if (now.cpuNanos().isEmpty()) {
      return Optional.empty();
    }
    last = now;
    return Optional.of(
        new TaskUsage(
            Realm.name(Realm.Kind.TASK, task.arn()),
            now.cpuSince(before),
            now.memoryBytes(),
            restarts.get()));
  }

  private Sample sample() throws InterruptedException {
    Map<String, JsonNode> stats = new HashMap<>();
    for (PayloadMessage.OfContainer container : task.containers()) {
      sandbox.instantStats(container).ifPresent(found -> stats.put(container.name(), found));
    }
    return Sample.of(host.nanoTime(), stats);
  }
}
