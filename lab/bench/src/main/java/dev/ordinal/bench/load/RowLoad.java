package dev.ordinal.bench.load;

import dev.ordinal.bench.placement.PlacementTally.Contention;
import java.time.Duration;
import java.util.Map;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Operations on a system, from its start until it is stopped. */
public interface RowLoad {
  /**
   * What happened since the last call.
   *
   * @param latencies in nanoseconds
   * @param contention only of schedulers
   */
  record Interval(long operations, Histogram latencies, @Nullable Contention contention) {
    Interval(long operations, Histogram latencies) {
      this(operations, latencies, null);
    }
  }

  Interval take();

  /** Returns when the load has run for at least {@code time}. */
  default void runFor(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }

  /** Why operations did not take effect, and how many, since the start. */
  Map<String, Long> failures();

  /**
   * Starts nothing new, and waits for what is under way, a little longer than that may take. An
   * interrupt ends the waiting.
   */
  void stop();
}
