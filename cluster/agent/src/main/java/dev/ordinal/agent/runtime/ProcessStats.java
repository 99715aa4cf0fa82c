package dev.ordinal.agent.runtime;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Measures the processes of a container. */
final class ProcessStats {
  private static final long BYTES_A_KIB = 1_024;
  private static final long SMALL_KIB = 1_024;

  /** Linux reports times in hundredths of a second. */
  private static final long NANOS_A_TICK = 10_000_000;

  /** The times of a process and of its reaped children are these fields after its name. */
  private static final int TIMES_FROM = 11;

  private static final int TIMES = 4;

  private ProcessStats() {}

  /** Empty if no process can be read. Mapped files count once, as processes mostly share them. */
  static Optional<UseCounters> counters(ProcessFamily family) {
    Optional<Long> ofCgroup = family.tag().flatMap(ProcessTag::cpuNanos);
    long cpuNanos = ofCgroup.orElse(0L);
    long own = 0;
    long mapped = 0;
    long peak = 0;
    Set<Long> ids = family.ids();
    for (long id : ids) {
      try {
        cpuNanos += ofCgroup.isPresent() ? 0 : cpuNanos(id);
        KernelFile status = status(id);
        long anonymous = status.number("RssAnon:");
        own += ids.size() > 1 && anonymous > SMALL_KIB ? ownPart(id, anonymous) : anonymous;
        mapped = Math.max(mapped, status.number("VmRSS:") - anonymous);
        peak = Math.max(peak, status.number("VmHWM:"));
      } catch (IOException _) {
        // The process has ended.
      }
    }
    return peak == 0
        ? Optional.empty()
        : Optional.of(new UseCounters(cpuNanos, (own + mapped) * BYTES_A_KIB, peak * BYTES_A_KIB));
  }

  /** Divides the pages that forked processes share. That is costly, so small processes skip it. */
  private static long ownPart(long id, long anonymous) {
    try {
      return KernelFile.read(Path.of("/proc/" + id + "/smaps_rollup")).number("Pss_Anon:");
    } catch (IOException untold) {
      return anonymous;
    }
  }

  private static KernelFile status(long id) throws IOException {
    return KernelFile.read(Path.of("/proc/" + id + "/status"));
  }

  private static long cpuNanos(long id) throws IOException {
    String line = KernelFile.read(Path.of("/proc/" + id + "/stat")).text();
    return NANOS_A_TICK
        * Splitter.on(' ')
            .omitEmptyStrings()
            .splitToStream(line.substring(line.lastIndexOf(')') + 1))
            .skip(TIMES_FROM)
            .limit(TIMES)
            .mapToLong(Long::parseLong)
            .sum();
  }

  /** Returns the last counters of a process that has exited. Its tag must still exist. */
  static Optional<UseCounters> atExit(ProcessLauncher.Launched main) {
    Optional<PosixSpawn.End> end =
        main.process() instanceof SpawnedProcess spawned
            ? Optional.of(spawned.end())
            : Optional.empty();
    long peak =
        end.map(PosixSpawn.End::peakKibibytes).filter(ProcessStats::exceedsAgent).orElse(0L);
    return main.family()
        .tag()
        .flatMap(ProcessTag::cpuNanos)
        .or(() -> end.map(PosixSpawn.End::cpuNanos))
        .map(cpuNanos -> new UseCounters(cpuNanos, 0, peak * BYTES_A_KIB));
  }

  /** A child inherits the peak of the agent, so only a clearly higher one is its own. */
  private static boolean exceedsAgent(long kibibytes) {
    try {
      return kibibytes > status(ProcessHandle.current().pid()).number("VmHWM:") * 5 / 4;
    } catch (IOException untold) {
      return false;
    }
  }

  /** Answers with the fields of Docker's statistics. */
  static Optional<JsonNode> of(ProcessFamily family) {
    return counters(family)
        .map(used -> {
          ObjectNode stats = JsonMapper.shared().createObjectNode();
          stats
              .put("id", Long.toString(family.parent().pid()))
              .put("read", Instant.now().toString());
          stats.putObject("pids_stats").put("current", family.tree().size());
          stats
              .putObject("cpu_stats")
              .put("online_cpus", Runtime.getRuntime().availableProcessors())
              .putObject("cpu_usage")
              .put("total_usage", used.cpuNanos());
          stats.putObject("memory_stats").put("usage", used.memoryBytes());
          return stats;
        });
  }
}
