package dev.ordinal.server.clock;

import java.time.Duration;

/**
 * The timing of the leader's clock ticks.
 *
 * @param poll the polling interval, unless the leader rests
 * @param idle the shortest time between two ticks while nothing is about to expire
 * @param grace the lease extension that a new leader's first tick grants, so that clients have time
 *     to find it; see {@code Command.Tick}
 */
public record Pace(Duration poll, Duration idle, Duration grace) {
  public static final Pace DEFAULT =
      new Pace(Duration.ofMillis(100), Duration.ofSeconds(1), Duration.ofSeconds(5));
}
