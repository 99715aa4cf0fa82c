package dev.ordinal.simulation;

import java.time.Duration;

/** A time limit for work that is done in pieces. */
final class TimeBox {
  private final long began = System.nanoTime();
  private final Duration length;

  TimeBox(Duration length) {
    this.length = length;
  }

  /** Whether piece {@code index}, from 0, may start. The first one always may. */
  boolean allows(long index) {
    return index == 0 || System.nanoTime() - began < length.toNanos();
  }
}
