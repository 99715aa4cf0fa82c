package dev.ordinal.experiment.cell;

import java.util.List;

/**
 * Times of a group of jobs, in seconds; 0 without jobs.
 *
 * @param delayed the number of jobs with a time above 0
 * @param p50 the median
 */
public record Seconds(int jobs, int delayed, double mean, double p50, double p99, double max) {
  private static final double MICROS = 1e6;

  static Seconds of(List<Long> micros) {
    List<Long> sorted = micros.stream().sorted().toList();
    return new Seconds(
        sorted.size(),
        (int) sorted.stream().filter(each -> each > 0).count(),
        sorted.stream().mapToLong(Long::longValue).average().orElse(0) / MICROS,
        quantile(sorted, 0.5),
        quantile(sorted, 0.99),
        quantile(sorted, 1));
  }

  private static double quantile(List<Long> sorted, double part) {
    int last = sorted.size() - 1;
    return last < 0 ? 0 : sorted.get(Math.min(last, (int) (part * sorted.size()))) / MICROS;
  }
}
