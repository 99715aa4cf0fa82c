package dev.ordinal.consensus.core;

/** The replica's logical clock: the number of ticks since it started. */
final class Ticks {
  private long now;

  long now() {
    return now;
  }

  void advance() {
    now++;
  }
}
