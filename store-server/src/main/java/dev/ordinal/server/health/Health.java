package dev.ordinal.server.health;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a replica at one moment.
 *
 * @param undecided how long its oldest undecided entry has waited; zero if there is none
 * @param unapplied how long it has known of the oldest decided entry that it has not applied
 * @param patience how long to wait for a step of consensus. It grows while the store is slow
 * @param stall null if it is not stalled
 */
public record Health(
    Duration undecided, Duration unapplied, Duration patience, @Nullable Stall stall) {
  public static final Health IDLE =
      new Health(Duration.ZERO, Duration.ZERO, StallDetector.PATIENCE_MIN, null);
}
