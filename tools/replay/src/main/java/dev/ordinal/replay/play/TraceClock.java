package dev.ordinal.replay.play;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The time of the trace. It stands still for a moment after each event, so the simulated latencies
 * of commits delay no task and change no figure.
 */
final class TraceClock {
  static final Duration REACTION = Duration.ofMillis(500);

  private final InstantSource cluster;
  private Instant origin;
  private long lastEvent;
  private Instant stillUntil = Instant.MAX;

  /** It shows 0 until it is started. */
  TraceClock(InstantSource cluster) {
    this.cluster = cluster;
    this.origin = cluster.instant();
  }

  void start() {
    origin = cluster.instant();
    eventAt(0);
  }

  void eventAt(long time) {
    lastEvent = Math.max(lastEvent, time);
    stillUntil = cluster.instant().plus(REACTION);
  }

  long now() {
    return cluster.instant().isBefore(stillUntil) ? lastEvent : elapsed();
  }

  /** The cluster's time since the start. */
  long elapsed() {
    return Duration.between(origin, cluster.instant()).toMillis();
  }

  Instant instantOf(long time) {
    return origin.plusMillis(time);
  }
}
