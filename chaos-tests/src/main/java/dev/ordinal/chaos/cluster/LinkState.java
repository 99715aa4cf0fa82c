package dev.ordinal.chaos.cluster;

import java.time.Duration;

/** The conditions for bytes in one direction. */
public sealed interface LinkState {
  record Up() implements LinkState {}

  /** Nothing arrives, without an error; the bytes arrive once the fault is removed. */
  record Cut() implements LinkState {}

  /** Everything arrives later by {@code delay} plus up to {@code jitter}, in the same order. */
  record Slow(Duration delay, Duration jitter) implements LinkState {}

  /**
   * Nothing larger than {@code bytesMax} arrives, as behind a port with too small an MTU. It holds
   * up the rest of its connection, but no other connection.
   */
  record SmallOnly(int bytesMax) implements LinkState {}

  /** Limits the bytes per second. */
  record Narrow(long bytesPerSecond) implements LinkState {}
}
