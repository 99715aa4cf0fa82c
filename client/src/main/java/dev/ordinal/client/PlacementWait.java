package dev.ordinal.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How a {@link Placer} waits for capacity. Immutable. */
public final class PlacementWait {
  /** A task that does not fit now is not placed. */
  public static final PlacementWait NONE = new PlacementWait(Duration.ZERO, null, 0);

  private static final Duration TIME_MAX = Duration.ofDays(366);

  private final Duration time;
  private final @Nullable Key reservations;
  private final int priority;

  private PlacementWait(Duration time, @Nullable Key reservations, int priority) {
    this.time = time;
    this.reservations = reservations;
    this.priority = priority;
  }

  /**
   * Waits until the task fits, for at most {@code time}. The calls of all clients get capacity by
   * {@link #priority(int)}, and then by arrival. Smaller tasks may overtake it, unless it is {@link
   * #reserving}.
   *
   * @throws IllegalArgumentException if the time is not positive, or is over a year
   */
  public static PlacementWait upTo(Duration time) {
    if (time.isNegative() || time.isZero() || time.compareTo(TIME_MAX) > 0) {
      throw new IllegalArgumentException("a wait must be above 0 and at most a year, was " + time);
    }
    return new PlacementWait(time, null, 0);
  }

  /**
   * A copy that reserves what the call lacks: machines, devices, names and quotas. No other
   * scheduler can overtake it there, and no call but one of a higher priority. It still takes other
   * machines if they become free first, and the reservation moves if it gains nothing.
   *
   * <p>The reservation is a row whose key is {@code prefix} followed by the task's key. It ends
   * with the call, or with this program.
   *
   * @throws IllegalStateException if this is {@link #NONE}
   */
  public PlacementWait reserving(Key prefix) {
    if (time.isZero()) {
      throw new IllegalStateException("a reservation needs time; start with PlacementWait.upTo");
    }
    return new PlacementWait(time, prefix, priority);
  }

  /**
   * A copy with this priority; the default is 0. A call of a higher priority gets capacity first,
   * and takes what calls of a lower one have reserved. It does not stop running tasks.
   */
  public PlacementWait priority(int priority) {
    return new PlacementWait(time, reservations, priority);
  }

  /** The priority of the call. */
  public int priority() {
    return priority;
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
    return "PlacementWait[time=%s, reservations=%s, priority=%s]"
        .formatted(time, reservations, priority);
  }
}
