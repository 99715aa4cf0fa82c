package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Touched.Name;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Goes round all items, in case a change was not traced to an item that it affects. It pauses after
 * each one, so it takes the same small share of a core however large the cluster is.
 */
final class SafetyNet {
  /** The least time between the beginnings of two rounds. */
  static final long ROUND_NANOS_MIN = Duration.ofSeconds(30).toNanos();

  /** A fifth of a percent of a core. */
  private static final int PAUSE_FACTOR = 500;

  /** One slow step, as in a JVM that is still cold, must not suspend the net. */
  private static final long PAUSE_NANOS_MAX = Duration.ofMinutes(1).toNanos();

  private final Supplier<List<Name>> all;
  private final Deque<Name> round = new ArrayDeque<>();
  private long roundNanos;
  private long pausedUntilNanos;

  SafetyNet(Supplier<List<Name>> all, long now) {
    this.all = all;
    this.roundNanos = now;
    this.pausedUntilNanos = now;
  }

  /** The time until {@link #next} is due. */
  long leftNanos(long now) {
    long paused = pausedUntilNanos - now;
    return round.isEmpty() ? Math.max(paused, roundNanos + ROUND_NANOS_MIN - now) : paused;
  }

  /** The next item; empty if there are none. */
  Optional<Name> next(long now) {
    if (round.isEmpty()) {
      roundNanos = now;
      round.addAll(all.get());
    }
    return Optional.ofNullable(round.poll());
  }

  /** Pauses after a step that took {@code costNanos} of processor time. */
  void charge(long costNanos, long now) {
    pausedUntilNanos = now + Math.min(PAUSE_NANOS_MAX, costNanos * PAUSE_FACTOR);
  }
}
