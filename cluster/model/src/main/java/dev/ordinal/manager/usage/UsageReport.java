package dev.ordinal.manager.usage;

import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Shows the use of a cluster in hours.
 *
 * @param since the first day, as {@code 2026-01-31}
 * @param shares the totals, by share
 * @param days by day and share
 */
public record UsageReport(String since, List<Line> shares, List<Line> days) {
  public static final String OPERATION = "GetUsage";

  /** Asks for the last {@code days} days, today included. */
  public record Query(@Nullable String cluster, int days) {}

  /** Holds hours of a core, of a GiB of memory, and of a GPU. */
  public record Hours(double cpu, double memory, double gpu) {
    private static final double HOUR_MILLIS = 3_600_000;
    private static final double KIBI = 1_024;

    static Hours of(Resources millis) {
      return new Hours(
          millis.cpu() / KIBI / HOUR_MILLIS,
          millis.memory() / KIBI / HOUR_MILLIS,
          millis.gpuMilli() / HOUR_MILLIS / Gpu.WHOLE);
    }

    Hours plus(Hours other) {
      return new Hours(cpu + other.cpu, memory + other.memory, gpu + other.gpu);
    }
  }

  /**
   * Shows a {@link Usage}.
   *
   * @param day null in a total
   * @param waitSeconds the sum of all attempts
   */
  public record Line(
      @Nullable String day,
      String share,
      long attempts,
      Hours hours,
      Hours lostHours,
      double waitSeconds,
      double waitSecondsMax) {
    private static final double SECOND_MILLIS = 1_000;

    static Line of(@Nullable String day, String share, Usage usage) {
      return new Line(
          day,
          share,
          usage.attempts(),
          Hours.of(usage.allocated()),
          Hours.of(usage.lost()),
          usage.waitMillis() / SECOND_MILLIS,
          usage.waitMillisMax() / SECOND_MILLIS);
    }

    Line plus(Line other) {
      return new Line(
          day,
          share,
          attempts + other.attempts,
          hours.plus(other.hours),
          lostHours.plus(other.lostHours),
          waitSeconds + other.waitSeconds,
          Math.max(waitSecondsMax, other.waitSecondsMax));
    }
  }

  public static UsageReport of(UsageLedger ledger) {
    Map<String, Line> totals = new TreeMap<>();
    List<Line> days = new ArrayList<>();
    ledger
        .sums()
        .forEach((cell, usage) -> {
          days.add(Line.of(cell.day().toString(), cell.share(), usage));
          totals.merge(cell.share(), Line.of(null, cell.share(), usage), Line::plus);
        });
    return new UsageReport(
        ledger.first().toString(), List.copyOf(totals.values()), List.copyOf(days));
  }
}
