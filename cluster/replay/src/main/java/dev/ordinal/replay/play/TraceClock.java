package dev.ordinal.replay.play;

import com.google.common.collect.Comparators;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.IdleSkipping;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/**
 * The time of the trace. It stands still while the cluster reacts to an event, so the simulated
 * latencies of commits delay no task and change no figure.
 */
final class TraceClock {
  static final long SECOND = 1_000;

  /** Short pauses may follow each other for ever, so a reaction counts as over after this time. */
  private static final Duration REACTION_MAX = Duration.ofMillis(500);

  private final EventLoop loop;
  private Instant origin;
  private Instant awakeUntil;
  private long now;

  /** It shows 0 until it is started. */
  TraceClock(EventLoop loop) {
    this.loop = loop;
    this.origin = loop.now();
    this.awakeUntil = origin;
  }

  void start() {
    origin = loop.now();
  }

  long now() {
    return now;
  }

  void moveTo(long time) {
    now = Math.max(now, time);
  }

  /** The cluster's time since the start. */
  long elapsed() {
    return origin.until(loop.now()).toMillis();
  }

  Instant instantOf(long time) {
    return origin.plusMillis(time);
  }

  /** Skips no time for this long, because the timers of schedulers must run. */
  void stayAwake(Duration time) {
    awakeUntil = Comparators.max(awakeUntil, loop.now().plus(time));
  }

  boolean isAwake() {
    return loop.now().isBefore(awakeUntil);
  }

  /** Lets the cluster finish its reaction, unless {@code change} completes first. */
  void awaitQuiet(CompletableFuture<?> change) {
    do {
      loop.runUntil(change, loop.now().plus(loop.busyTime()), IdleSkipping.NEVER);
    } while (!change.isDone()
        && loop.busyTime().isPositive()
        && loop.idleTime().compareTo(REACTION_MAX) < 0);
  }

  /** Runs the cluster's timers until {@code change} completes, but at most for {@code time}. */
  void awaitChange(CompletableFuture<?> change, Duration time) {
    loop.runUntil(change, loop.now().plus(time), IdleSkipping.NEVER);
  }

  /** Goes on to this time. If {@code change} completes first, only the whole seconds count. */
  void runUntil(long time, CompletableFuture<?> change) {
    long begun = elapsed();
    if (time > begun) {
      loop.runUntil(change, instantOf(time), isAwake() ? IdleSkipping.NEVER : IdleSkipping.AT_ONCE);
    }
    moveTo(change.isDone() ? Math.min(time, now + (elapsed() - begun) / SECOND * SECOND) : time);
  }
}
