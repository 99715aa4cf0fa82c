package dev.ordinal.bench.compare;

import dev.ordinal.bench.load.Tuning;
import java.time.Duration;
import java.util.function.ObjLongConsumer;

/** Puts the load of one row on one system, a stretch at a time. No load runs between stretches. */
interface Stretches {
  /**
   * Runs the load for {@code ramp}, and then measures it for {@code seconds}.
   *
   * @param failed receives why operations did not take effect, and how many
   */
  Window run(Tuning tuning, Duration ramp, int seconds, ObjLongConsumer<String> failed)
      throws InterruptedException;

  /** Ends the clients that the last stretch has left connected. */
  default void disconnect() {}
}
