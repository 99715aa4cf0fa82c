package dev.ordinal.engine.work;

import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.Optional;

/** Turns the durations that users give into whole seconds. */
public final class Seconds {
  private Seconds() {}

  /** Parses a number of seconds, or a duration with units. */
  public static long of(String text) {
    String plain = text.strip();
    Optional<Duration> time = Durations.parse(plain.matches("\\d+") ? plain + "s" : plain);
    return of(
        time.orElseThrow(() ->
            new IllegalArgumentException(
                "'%s' is no duration; write one such as 90s, 30m or 2h".formatted(text))));
  }

  /** Returns the length of {@code time}, rounded up. */
  public static long of(Duration time) {
    return time.toSeconds() + Integer.signum(time.toNanosPart());
  }
}
