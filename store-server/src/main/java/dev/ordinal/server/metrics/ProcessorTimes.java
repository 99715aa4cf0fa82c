package dev.ordinal.server.metrics;

import dev.ordinal.server.status.ProcessFigures;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * CPU time by kind of thread. Linux counts it per thread, so nothing is measured between scrapes.
 * On other systems all of it is {@link Use#OTHER}. For one thread.
 */
final class ProcessorTimes {
  private static final Path THREADS = Path.of("/proc/self/task");

  /** The clock tick in which Linux reports CPU time. */
  private static final long MICROS_PER_TICK = 10_000;

  /** Fields of {@code /proc/PID/stat} behind the name. */
  private static final int USER_FIELD = 11;

  private static final int SYSTEM_FIELD = 12;

  private final Map<Use, Long> micros = new EnumMap<>(Use.class);

  /** The CPU time of each thread at the last scrape. */
  private Map<String, Long> threads = Map.of();

  /** The kinds of thread, by the prefix of their names. The first match counts. */
  enum Use {
    APPLY("consensus-apply|journal-upkeep"),
    CONSENSUS("consensus"),
    NETWORK("clients-|peers-"),
    COLLECTOR("GC Thread|G1 "),
    COMPILER("C1 |C2 "),
    ROCKSDB("rocksdb:"),
    /** Includes threads that ended between two scrapes. */
    OTHER("");

    private final Pattern names;

    Use(String names) {
      this.names = Pattern.compile(names);
    }

    static Use of(String thread) {
      return Stream.of(values())
          .filter(use -> use.names.matcher(thread).lookingAt())
          .findFirst()
          .orElseThrow();
    }
  }

  void register(MeterRegistry registry) {
    for (Use use : Use.values()) {
      FunctionCounter.builder("ordinal.cpu.seconds", this, it -> it.seconds(use))
          .description("CPU time by kind of thread")
          .tag("use", use.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  private double seconds(Use use) {
    return (double) micros.getOrDefault(use, 0L) / TimeUnit.SECONDS.toMicros(1);
  }

  /** Reads the CPU time of all threads. */
  void refresh() {
    Map<String, Long> now = new HashMap<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(THREADS)) {
      for (Path thread : all) {
        poll(thread, now);
      }
    } catch (IOException | DirectoryIteratorException e) {
      now.clear();
    }
    threads = now;
    long known = 0;
    for (Use use : Use.values()) {
      known += use == Use.OTHER ? 0 : micros.getOrDefault(use, 0L);
    }
    micros.merge(Use.OTHER, ProcessFigures.cpuMicros() - known, Math::max);
  }

  private void poll(Path thread, Map<String, Long> now) {
    String stat;
    try {
      stat = Files.readString(thread.resolve("stat"));
    } catch (IOException e) {
      return; // it has ended
    }
    int nameEnd = stat.lastIndexOf(')');
    Use use = Use.of(stat.substring(stat.indexOf('(') + 1, nameEnd));
    String[] fields = stat.substring(nameEnd + 2).split(" ", SYSTEM_FIELD + 2);
    long ticks = Long.parseLong(fields[USER_FIELD]) + Long.parseLong(fields[SYSTEM_FIELD]);
    String id = thread.getFileName().toString();
    now.put(id, ticks);
    if (use != Use.OTHER) {
      micros.merge(use, (ticks - threads.getOrDefault(id, 0L)) * MICROS_PER_TICK, Long::sum);
    }
  }
}
