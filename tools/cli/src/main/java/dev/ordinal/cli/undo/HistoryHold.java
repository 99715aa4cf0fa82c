package dev.ordinal.cli.undo;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps an order ID readable during long work, whose own writes may otherwise move the floor past
 * it. Short work places no hold. Without the right {@code admin}, the work goes on without one.
 */
public final class HistoryHold implements AutoCloseable {
  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);
  private static final Duration RENEWAL = Duration.ofSeconds(20);

  /** The hold of a killed process ends after this time. */
  private static final Duration LEASE = Duration.ofMinutes(1);

  private final OrdinalClient client;
  private final String name;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private volatile boolean placed;

  /** {@code verb} begins the hold's name. */
  public HistoryHold(OrdinalClient client, String verb, OrderId order) {
    this.client = client;
    this.name = verb + "-" + UUID.randomUUID();
    var _ =
        timer.scheduleWithFixedDelay(
            () -> place(order), FIRST_DELAY.toMillis(), RENEWAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void place(OrderId order) {
    try {
      var _ = client.admin().retention().hold(name, order, LEASE);
      placed = true;
    } catch (OrdinalException failure) {
      if (failure.kind() == OrdinalException.Kind.REFUSED) {
        timer.shutdown();
      }
    }
  }

  @Override
  public void close() {
    timer.close();
    try {
      if (placed) {
        var _ = client.admin().retention().release(name);
      }
    } catch (OrdinalException _) {
      // It expires by itself.
    }
  }
}
