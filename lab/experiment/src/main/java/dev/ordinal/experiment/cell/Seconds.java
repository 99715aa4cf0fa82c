package dev.ordinal.experiment.cell;

import java.util.List;

/**
 * Times of a group of jobs, in seconds; 0 without jobs.
 *
 * @param p99 the 99th percentile
 */
public record Seconds(int jobs, double mean, double p99) {
  private static final double MICROS = 1e6;

  static Seconds of(List<Long> micros) {
    List<Long> sorted = micros.stream().sorted().toList();
    return new Seconds(
        sorted.size(),
        sorted.stream().mapToLong(Long::longValue).average().orElse(0) / MICROS,
        quantile(sorted, 0.99));
  }

  private static double quantile(List<Long> sorted, double part) {
    int last = sorted.size() - 1;
    return last < 0 ? 0 : sorted.get(Math.min(last, (int) (part * sorted.size()))) / MICROS;
  }
}
