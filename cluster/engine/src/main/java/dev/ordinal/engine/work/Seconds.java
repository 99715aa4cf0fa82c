package dev.ordinal.engine.work;

import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Turns the durations that users give into whole seconds. */
public final class Seconds {
  private Seconds() {}

  /** Parses a number of seconds, or a duration with units. */
  public static long of(String text) {
    return of(Durations.of(text, ChronoUnit.SECONDS));
  }

  /** Returns the length of {@code time}, rounded up. */
  public static long of(Duration time) {
    return time.toSeconds() + Integer.signum(time.toNanosPart());
  }
}
