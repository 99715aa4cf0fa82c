package dev.ordinal.client.internal.call;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * How long to wait for one replica before trying another. It is twice the slowest recent answer,
 * and doubles with each attempt in a row that runs out of time. So a step that always takes longer
 * still succeeds, while a fast store keeps its fast failover. For one thread.
 */
public final class AdaptiveTimeout {
  private static final Duration MAX = Duration.ofSeconds(24);

  private final Supplier<Duration> least;
  private final SlowestAnswer slowest;
  private long inVainNanos;

  public AdaptiveTimeout(Supplier<Duration> least, SlowestAnswer slowest) {
    this.least = least;
    this.slowest = slowest;
  }

  public Duration at(long nowNanos) {
    long adapted = 2 * Math.max(inVainNanos, slowest.nanos(nowNanos));
    return Duration.ofNanos(Math.max(least.get().toNanos(), Math.min(adapted, MAX.toNanos())));
  }

  /** The attempt that began at {@code sinceNanos} has its answer. */
  public void answered(long sinceNanos, long nowNanos) {
    inVainNanos = 0;
    partlyAnswered(sinceNanos, nowNanos);
  }

  /** A part of an answer has come. A timeout that has grown stays, as the slow part may follow. */
  public void partlyAnswered(long sinceNanos, long nowNanos) {
    slowest.note(nowNanos - sinceNanos, nowNanos);
  }

  /** The leader was overloaded. It refuses early if an attempt is too short for its queue. */
  public void refused(long nowNanos) {
    failed(at(nowNanos).toNanos());
  }

  /** An attempt has waited this long in vain. Attempts that fail together count once. */
  public void failed(long waitedNanos) {
    inVainNanos = Math.max(inVainNanos, waitedNanos);
  }
}
