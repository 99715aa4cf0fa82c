package dev.ordinal.experiment.scale;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.Refusal;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.SchedulerListener;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** Measures the speed of all schedulers together over time. */
final class Pace implements SchedulerListener {
  static final long LINE_SECONDS = 10;
  private static final int PARTS = 10;

  private final long tasks;

  /** The start of the first decision; 0 before that. */
  private final AtomicLong startNanos = new AtomicLong();

  private final AtomicLong placed = new AtomicLong();
  private final LongAdder conflicts = new LongAdder();

  /** Nanoseconds after the start at which each tenth of the tasks was placed. */
  private final AtomicLongArray reached = new AtomicLongArray(PARTS + 1);

  private long shown;

  Pace(long tasks) {
    this.tasks = tasks;
  }

  @Override
  public void onPlaced(Placement placement, OrderId order) {
    long now = placed.incrementAndGet();
    for (long part = (now - 1) * PARTS / tasks + 1; part <= now * PARTS / tasks; part++) {
      reached.set((int) part, nanos());
    }
  }

  @Override
  public void onRefused(Refusal refusal) {
    conflicts.increment();
  }

  @Override
  public void onProposed(int proposed, long decidingNanos) {
    boolean _ = startNanos.compareAndSet(0, System.nanoTime() - decidingNanos);
  }

  /** The progress, for one thread that asks every {@link #LINE_SECONDS}. */
  String line() {
    long before = shown;
    shown = placed.get();
    return "placed %,d of %,d, %,d a second; %,d conflicts"
        .formatted(shown, tasks, (shown - before) / LINE_SECONDS, conflicts());
  }

  long conflicts() {
    return conflicts.sum();
  }

  /** The seconds since the first decision. */
  double seconds() {
    return nanos() / 1e9;
  }

  private long nanos() {
    return System.nanoTime() - startNanos.get();
  }

  /**
   * The tasks a second during the {@code part}-th tenth of all tasks, 1 to 10. Call this at the
   * end.
   */
  double rateOfTenth(int part) {
    return tasks / (double) PARTS / ((reached.get(part) - reached.get(part - 1)) / 1e9);
  }
}
