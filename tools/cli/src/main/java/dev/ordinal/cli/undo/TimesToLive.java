package dev.ordinal.cli.undo;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Chooses the time to live of a copied key.
 *
 * @param given by the user, for all keys
 */
public record TimesToLive(Optional<Duration> given) {
  /** The longest that a put accepts. A lease of etcd's API can last longer. */
  private static final long MILLIS_MAX = Duration.ofDays(366).toMillis();

  /** For a key that had {@code remaining} milliseconds left; 0 if the user has to choose. */
  public long millis(OptionalLong remaining) {
    long left = remaining.orElse(0);
    return given.map(Duration::toMillis).orElse(left <= MILLIS_MAX ? left : 0);
  }
}
