package dev.ordinal.chaos.ageing;

import dev.ordinal.journal.retention.RetentionPolicy;
import java.time.Duration;
import java.util.List;

/** How finely an ageing run divides its time. Both forms cover the same days. */
public enum AgeingForm {
  FULL(Duration.ofHours(2), Duration.ofMinutes(30)),
  SHORT(Duration.ofHours(12), Duration.ofHours(3));

  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

  private final Duration quietStep;
  private final Duration busyStep;

  AgeingForm(Duration quietStep, Duration busyStep) {
    this.quietStep = quietStep;
    this.busyStep = busyStep;
  }

  /** The quiet store keeps a month of its past; the busy one a day or 32 MiB. */
  List<Life> lives() {
    return List.of(
        new Life(
            "quiet",
            Duration.ofDays(365),
            quietStep,
            new Life.Traffic(4, 1, 100),
            new RetentionPolicy(0, 0, 30 * DAY_MILLIS)),
        new Life(
            "busy",
            Duration.ofDays(30),
            busyStep,
            new Life.Traffic(200, 8, 2_000),
            new RetentionPolicy(0, 32L << 20, DAY_MILLIS)));
  }
}
