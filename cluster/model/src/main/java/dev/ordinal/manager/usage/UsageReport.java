package dev.ordinal.manager.usage;

import com.google.common.collect.ImmutableSortedMap;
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

    double get(Resources.Kind kind) {
      return switch (kind) {
        case CPU -> cpu;
        case MEMORY -> memory;
        case GPU -> gpu;
      };
    }

    Hours plus(Hours other) {
      return new Hours(cpu + other.cpu, memory + other.memory, gpu + other.gpu);
    }
  }

  /** Holds the hours of one resource that the measured attempts have used, and had asked for. */
  public record Measured(double used, double asked) {
    static Map<String, Measured> of(MeasuredUse sums) {
      Map<String, Measured> known = new TreeMap<>();
      for (Resources.Kind kind : Resources.Kind.values()) {
        if (sums.millis().get(kind) > 0) {
          known.put(
              kind.word(),
              new Measured(Hours.of(sums.used()).get(kind), Hours.of(sums.allocated()).get(kind)));
        }
      }
      return known;
    }

    Measured plus(Measured other) {
      return new Measured(used + other.used, asked + other.asked);
    }
  }

  /**
   * Shows a {@link Usage}.
   *
   * @param day null in a total
   * @param waitSeconds the sum of all attempts
   * @param measured by the name of the resource, where its use is known
   */
  public record Line(
      @Nullable String day,
      String share,
      long attempts,
      Hours hours,
      Hours lostHours,
      double waitSeconds,
      double waitSecondsMax,
      Map<String, Measured> measured) {
    private static final double SECOND_MILLIS = 1_000;

    public Line {
      measured = ImmutableSortedMap.copyOf(measured);
    }

    static Line of(@Nullable String day, String share, Usage usage) {
      return new Line(
          day,
          share,
          usage.attempts(),
          Hours.of(usage.allocated()),
          Hours.of(usage.lost()),
          usage.waitMillis() / SECOND_MILLIS,
          usage.waitMillisMax() / SECOND_MILLIS,
          Measured.of(usage.measured()));
    }

    Line plus(Line other) {
      Map<String, Measured> both = new TreeMap<>(measured);
      other.measured.forEach((resource, hours) -> both.merge(resource, hours, Measured::plus));
      return new Line(
          day,
          share,
          attempts + other.attempts,
          hours.plus(other.hours),
          lostHours.plus(other.lostHours),
          waitSeconds + other.waitSeconds,
          Math.max(waitSecondsMax, other.waitSecondsMax),
          both);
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
