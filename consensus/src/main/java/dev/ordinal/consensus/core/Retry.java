package dev.ordinal.consensus.core;

/**
 * The timer of a request that is repeated until it is answered. Its interval doubles with each
 * repetition, up to the longest election timeout, so that a slow peer is not buried in copies.
 */
final class Retry {
  private final Local local;

  /** When the request was last sent. */
  private long sentTick;

  /** How long after that it is due again. */
  private long intervalTicks;

  Retry(Local local) {
    this.local = local;
  }

  /** A new request was sent. */
  void begin() {
    sentTick = local.ticks().now();
    intervalTicks = local.timing().retryTicks();
  }

  /** The same request was sent again. */
  void repeat() {
    sentTick = local.ticks().now();
    intervalTicks = Math.min(2 * intervalTicks, local.timing().electionTicksMax());
  }

  boolean isDue() {
    return local.ticks().now() - sentTick >= intervalTicks;
  }
}
