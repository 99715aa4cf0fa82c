package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Measures the processes of a container, and answers with the fields of Docker's statistics. */
final class ProcessStats {
  private static final String RESIDENT = "VmRSS:";
  private static final long BYTES_A_KIB = 1_024;

  private ProcessStats() {}

  static JsonNode of(ProcessFamily family) {
    List<ProcessHandle> processes = family.tree();
    long cpuNanos =
        processes.stream()
            .flatMap(each -> each.info().totalCpuDuration().stream())
            .mapToLong(Duration::toNanos)
            .sum();
    ObjectNode stats = JsonMapper.shared().createObjectNode();
    stats.put("id", Long.toString(family.parent().pid())).put("read", Instant.now().toString());
    stats.putObject("pids_stats").put("current", processes.size());
    stats
        .putObject("cpu_stats")
        .put("online_cpus", Runtime.getRuntime().availableProcessors())
        .putObject("cpu_usage")
        .put("total_usage", cpuNanos);
    stats
        .putObject("memory_stats")
        .put("usage", processes.stream().mapToLong(ProcessStats::residentBytes).sum());
    return stats;
  }

  private static long residentBytes(ProcessHandle process) {
    try {
      return Files.readAllLines(Path.of("/proc/" + process.pid(), "status")).stream()
          .filter(line -> line.startsWith(RESIDENT))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * BYTES_A_KIB)
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }
}
