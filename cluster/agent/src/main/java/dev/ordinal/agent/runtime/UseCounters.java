package dev.ordinal.agent.runtime;

import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What the kernel has counted for a container or a task.
 *
 * @param cpuNanos the processor time since its start
 * @param memoryBytes its memory now, without the inactive page cache; 0: it has ended, or the
 *     kernel does not tell
 * @param peakBytes the most memory that it has had; 0: the kernel does not tell
 */
public record UseCounters(long cpuNanos, long memoryBytes, long peakBytes) {
  /** The kernel's peak can be lower than the memory: it is read earlier, or is that of one part. */
  public UseCounters {
    peakBytes = peakBytes == 0 ? 0 : Math.max(peakBytes, memoryBytes);
  }

  /** Reads the statistics of Docker, which pass on the names of cgroups v1 and v2. */
  static Optional<UseCounters> ofDocker(JsonNode stats) {
    JsonNode cpu = stats.at("/cpu_stats/cpu_usage/total_usage");
    JsonNode memory = stats.path("memory_stats");
    long cache =
        memory.at("/stats/total_inactive_file").asLong(memory.at("/stats/inactive_file").asLong(0));
    return cpu.isNumber() && memory.has("usage")
        ? Optional.of(
            new UseCounters(
                cpu.asLong(),
                Math.max(0, memory.path("usage").asLong(0) - cache),
                memory.path("max_usage").asLong(0)))
        : Optional.empty();
  }

  /** Adds those of another container. Their peaks may lie at different times. */
  public UseCounters plus(UseCounters other) {
    return new UseCounters(
        cpuNanos + other.cpuNanos,
        memoryBytes + other.memoryBytes,
        Math.max(peakBytes, other.peakBytes));
  }

  /** Returns what remains after the container's end. */
  public UseCounters ended() {
    return new UseCounters(cpuNanos, 0, peakBytes);
  }
}
