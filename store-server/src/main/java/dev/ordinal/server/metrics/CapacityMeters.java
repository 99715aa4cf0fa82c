package dev.ordinal.server.metrics;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.HeapUse;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.DoubleSupplier;
import java.util.function.ToDoubleFunction;

/**
 * How near each limit is. All limits share two metrics, so that two alerts cover them, and no
 * series depends on the number of identities.
 */
public final class CapacityMeters {
  private final MeterRegistry registry;

  CapacityMeters(MeterRegistry registry) {
    this.registry = registry;
  }

  /** Publishes a limit of each identity. {@code ratio} is that of the fullest. */
  public void share(String kind, DoubleSupplier ratio) {
    Gauge.builder("ordinal.share.used.ratio", ratio::getAsDouble)
        .description("The part of its share that the fullest identity uses")
        .tag("kind", kind)
        .register(registry);
  }

  /** Publishes a limit of all clients together. */
  public void capacity(String kind, DoubleSupplier ratio) {
    Gauge.builder("ordinal.capacity.used.ratio", ratio::getAsDouble)
        .description("The part of a limit that all clients use together")
        .tag("kind", kind)
        .register(registry);
  }

  /** Publishes the limits of the state machine, and how far its expiry lags. */
  public void state(Journal journal) {
    ofHeap("leases", journal, HeapUse::leasesRatio);
    ofHeap("leased_keys", journal, HeapUse::leasedKeysRatio);
    ofHeap("lease_bytes", journal, use -> (double) use.leaseBytes() / use.leaseBytesMax());
    ofHeap("sessions", journal, HeapUse::sessionsRatio);
    ofHeap("session_bytes", journal, use -> (double) use.sessionBytes() / use.sessionBytesMax());
    capacity("holds", () -> (double) liveHolds(journal.head()) / Retention.HOLDS_MAX);
    Gauge.builder("ordinal.expiry.lag.seconds", () -> lagMillis(journal) / 1000.0)
        .description("How long the next lease, session or row has been due to end; 0 if none is")
        .register(registry);
  }

  private void ofHeap(String kind, Journal journal, ToDoubleFunction<HeapUse> ratio) {
    capacity(kind, () -> ratio.applyAsDouble(journal.heapUse()));
  }

  private static int liveHolds(Head head) {
    return head.retention().at(head.clock().millis()).holds().size();
  }

  private static long lagMillis(Journal journal) {
    return Math.max(0, journal.head().clock().millis() - journal.timers().nextMillis());
  }
}
