package dev.ordinal.client;

import dev.ordinal.client.internal.wire.LeaseTimes;
import java.time.Duration;

/** The lifetime of a value that is put, unless its key is written or deleted earlier. */
public sealed interface Tenure {
  /** The value never expires. */
  static Tenure forever() {
    return new Forever();
  }

  /** Until {@code lease} ends; the put is refused if it has ended. */
  static Tenure leased(Lease lease) {
    return new Leased(lease.id());
  }

  /** A time to live of 1 ms to a year, in whole milliseconds. Expiry may take a second longer. */
  static Tenure limited(Duration ttl) {
    return new Limited(LeaseTimes.checkedMillis(ttl));
  }

  /** Until the key is written again or deleted. */
  record Forever() implements Tenure {}

  /** Until the lease with this ID ends. */
  record Leased(long lease) implements Tenure {}

  /** Until its time to live has passed. */
  record Limited(long ttlMillis) implements Tenure {}
}
