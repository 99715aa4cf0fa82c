package dev.ordinal.testkit.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The two clocks of a simulation, and the events that wait for them. Both move to the next event.
 * When idle time is skipped only the wall clock moves, as in a machine that is suspended. So polls
 * and keep-alives cost nothing then.
 */
final class VirtualTime {

  /** Later events never happen. Sums of such times do not overflow. */
  private static final long NANOS_MAX = Long.MAX_VALUE / 3;

  /** A shorter delay is part of some work: a latency or a backoff. A longer one is a poll. */
  private static final long POLL_NANOS_MIN = Duration.ofMillis(250).toNanos();

  private final Instant start;
  private final NavigableSet<Timer> monotonic = new TreeSet<>(Timer::compare);
  private final NavigableSet<Timer> wall = new TreeSet<>(Timer::compare);
  private IdleSkipping skipping = IdleSkipping.NEVER;
  private BooleanSupplier needsTimers = () -> false;
  private long sequence;
  private long nanos;
  private long skippedNanos;
  private long activeAtWallNanos;
  private long busyUntilNanos;

  /** The monotonic time of the last activity or skip. */
  private long awakeSinceNanos;

  VirtualTime(Instant start) {
    this.start = start;
  }

  long nanoTime() {
    return nanos;
  }

  Instant now() {
    return start.plusNanos(wallNanos());
  }

  private long wallNanos() {
    return nanos + skippedNanos;
  }

  void skipping(IdleSkipping next) {
    skipping = next;
  }

  void skipOnlyUnless(BooleanSupplier condition) {
    BooleanSupplier earlier = needsTimers;
    needsTimers = () -> condition.getAsBoolean() || earlier.getAsBoolean();
  }

  boolean isSkipping() {
    return skipping != IdleSkipping.NEVER;
  }

  void markActive() {
    activeAtWallNanos = wallNanos();
    awakeSinceNanos = nanos;
  }

  long busyNanos() {
    return Math.max(0, busyUntilNanos - nanos);
  }

  long idleNanos() {
    return wallNanos() - activeAtWallNanos;
  }

  Timer after(Duration delay, SimulatedProcess process, Timer.Step step) {
    long due = nanos + bounded(delay);
    if (due - nanos < POLL_NANOS_MIN) {
      busyUntilNanos = Math.max(busyUntilNanos, due);
    }
    return add(monotonic, due, process, step);
  }

  Timer at(Instant moment, SimulatedProcess process, Timer.Step step) {
    return add(wall, Math.max(wallNanos(), bounded(start.until(moment))), process, step);
  }

  private static long bounded(Duration time) {
    return Math.clamp(TimeUnit.NANOSECONDS.convert(time), 0, NANOS_MAX);
  }

  private Timer add(
      NavigableSet<Timer> queue, long due, SimulatedProcess process, Timer.Step step) {
    Timer timer = new Timer(due, sequence++, process, step, queue);
    timer.enqueue();
    return timer;
  }

  /** Moves the clocks to the next event, and removes it. Returns null if there is none. */
  @Nullable Timer next() {
    long monotonicDue = monotonic.isEmpty() ? Long.MAX_VALUE : monotonic.first().dueNanos;
    if (!wall.isEmpty()) {
      skipIfIdle(monotonicDue, wall.first().dueNanos);
      long wallDue = wall.first().dueNanos - skippedNanos;
      if (wallDue < monotonicDue) {
        nanos = Math.max(nanos, wallDue);
        return wall.pollFirst();
      }
    }
    if (!monotonic.isEmpty()) {
      nanos = Math.max(nanos, monotonicDue);
    }
    return monotonic.pollFirst();
  }

  private void skipIfIdle(long monotonicDue, long wallDue) {
    long untilSkip =
        Math.max(
            0,
            skipping.nanosUntilSkip(idleNanos(), nanos - awakeSinceNanos, busyUntilNanos - nanos));
    if (untilSkip < monotonicDue - nanos && untilSkip < wallDue - wallNanos()) {
      nanos += untilSkip;
      if (!needsTimers.getAsBoolean()) {
        skippedNanos += Math.min(wallDue - wallNanos(), skipping.stepNanos(idleNanos()));
      }
      awakeSinceNanos = nanos;
    }
  }
}
