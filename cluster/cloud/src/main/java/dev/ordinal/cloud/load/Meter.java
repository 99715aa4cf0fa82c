package dev.ordinal.cloud.load;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Measures the time since its creation, and the processor time of each kind of program. */
final class Meter {
  private static final String GENERATOR = "load and agents";

  private final LoadTarget target;
  private final Map<String, Duration> before;
  private final long begunNanos;

  Meter(LoadTarget target) {
    this.target = target;
    this.before = totals();
    this.begunNanos = System.nanoTime();
  }

  double seconds() {
    return (System.nanoTime() - begunNanos) / 1e9;
  }

  /** The share of one core that {@code part} has used, in percent. */
  double percent(LoadTarget.Part part) {
    return used().getOrDefault(name(part), Duration.ZERO).toNanos() / 1e7 / seconds();
  }

  /** A line with the processor time for each of {@code tasks}. */
  String forEach(int tasks) {
    Map<String, Duration> used = used();
    Duration all = used.values().stream().reduce(Duration.ZERO, Duration::plus);
    long divisor = 1_000L * Math.max(1, tasks);
    return used.entrySet().stream()
        .map(each -> "%s %d".formatted(each.getKey(), each.getValue().toNanos() / divisor))
        .collect(
            Collectors.joining(
                ", ", "  processor time: %d µs a task (".formatted(all.toNanos() / divisor), ")"));
  }

  static String name(LoadTarget.Part part) {
    return part.name().toLowerCase(Locale.ROOT);
  }

  private SequencedMap<String, Duration> used() {
    SequencedMap<String, Duration> used = totals();
    used.replaceAll((name, total) -> total.minus(before.getOrDefault(name, Duration.ZERO)));
    return used;
  }

  private SequencedMap<String, Duration> totals() {
    SequencedMap<String, Duration> totals = new LinkedHashMap<>();
    target.processorTimes().forEach((part, time) -> totals.put(name(part), time));
    totals.put(GENERATOR, ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
    return totals;
  }
}
