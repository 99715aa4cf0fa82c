package dev.ordinal.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a {@link Placer} waits for capacity. Immutable. */
public final class PlacementWait {
  /** A task that does not fit now is not placed. */
  public static final PlacementWait NONE = new PlacementWait(Duration.ZERO, null);

  private static final Duration TIME_MAX = Duration.ofDays(366);

  private final Duration time;
  private final @Nullable Key reservations;

  private PlacementWait(Duration time, @Nullable Key reservations) {
    this.time = time;
    this.reservations = reservations;
  }

  /**
   * Waits until the task fits, for at most {@code time}. Smaller tasks may overtake it, unless it
   * is {@link #reserving}.
   *
   * @throws IllegalArgumentException if the time is not positive, or is over a year
   */
  public static PlacementWait upTo(Duration time) {
    if (time.isNegative() || time.isZero() || time.compareTo(TIME_MAX) > 0) {
      throw new IllegalArgumentException("a wait must be above 0 and at most a year, was " + time);
    }
    return new PlacementWait(time, null);
  }

  /**
   * A copy that reserves the machines that are closest to fitting, so that no scheduler can
   * overtake the task there. It still takes other machines if they become free first. While all
   * suitable machines are reserved, it waits for its turn.
   *
   * <p>The reservation is a row whose key is {@code prefix} followed by the task's key. It also
   * holds the task's further demands, which must be free, such as a quota or a port. It ends about
   * 10 s after the death of this program.
   *
   * @throws IllegalStateException if this is {@link #NONE}
   */
  public PlacementWait reserving(Key prefix) {
    if (time.isZero()) {
      throw new IllegalStateException("a reservation needs time; start with PlacementWait.upTo");
    }
    return new PlacementWait(time, prefix);
  }

  /** The longest wait. */
  public Duration time() {
    return time;
  }

  /** The prefix of its reservations, if it is {@link #reserving}. */
  public Optional<Key> reservations() {
    return Optional.ofNullable(reservations);
  }

  @Override
  public String toString() {
    return "PlacementWait[time=" + time + ", reservations=" + reservations + "]";
  }
}
