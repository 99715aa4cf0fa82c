package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Quota;
import java.time.Duration;

/**
 * The tick length, threading and queue limits of a driver.
 *
 * @param tick how long the core's unit of time lasts
 * @param threading which threads write the log and apply entries
 * @param messages the queue limit for peers' messages; the excess is dropped, and the protocol
 *     retries
 * @param requests the queue limit for clients' requests; the excess is answered {@code Overloaded}
 * @param catchUpBytesMax payload bytes in one message of decided entries read from the log
 */
public record DriverSettings(
    Duration tick, Threading threading, Quota messages, Quota requests, long catchUpBytesMax) {
  public static final DriverSettings DEFAULT =
      new DriverSettings(
          Duration.ofMillis(10),
          Threading.SEPARATE,
          new Quota(4096, 16 << 20),
          new Quota(16_384, 16 << 20),
          1 << 20);

  public DriverSettings {
    if (tick.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException("a tick must last at least 1 ms, was " + tick);
    }
  }

  public DriverSettings withThreading(Threading changed) {
    return new DriverSettings(tick, changed, messages, requests, catchUpBytesMax);
  }

  /** Which thread runs the core. The core's behaviour does not depend on it. */
  public enum Threading {
    /** A dedicated thread. The log and the state machine also have one each. */
    SEPARATE,
    /**
     * The transport's event loop. It also applies small entries. That saves wake-ups, which cost
     * tens of microseconds each on a virtual machine with two processors.
     */
    PEER_FUSED,
    /** As {@link #SEPARATE}: a name that scripts may still use. */
    APPLY_FUSED,
    /** As {@link #SEPARATE}: a name that scripts may still use. */
    LOG_FUSED,
    /** As {@link #SEPARATE}: a name that scripts may still use. */
    FUSED
  }
}
