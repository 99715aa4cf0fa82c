package dev.ordinal.local;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Fetches the journal digests of replicas. Equal digests mean equal journals. */
public final class Digests {
  private static final long LOOK_MILLIS = 50;

  private Digests() {}

  /**
   * Asks every replica at {@code addresses} for its digest at {@code order}, once it has come that
   * far; the answers by address.
   *
   * @throws IllegalStateException if one has not within {@code patience}
   * @throws OrdinalException if one does not answer within {@code patience}
   */
  public static Map<String, Value> at(
      OrdinalClient client, List<String> addresses, OrderId order, Duration patience)
      throws InterruptedException {
    Map<String, Value> digests = new LinkedHashMap<>();
    for (String address : addresses) {
      digests.put(address, at(client, address, order, patience));
    }
    return digests;
  }

  /** The same for one replica. */
  public static Value at(OrdinalClient client, String address, OrderId order, Duration patience)
      throws InterruptedException {
    long until = System.nanoTime() + patience.toNanos();
    while (true) {
      try {
        if (!client.admin().status(address).current().isBefore(order)) {
          return client.admin().status(address, order).digest();
        }
      } catch (OrdinalException silent) {
        if (System.nanoTime() > until) {
          throw silent;
        }
      }
      if (System.nanoTime() > until) {
        throw new StoreNotReady(
            "%s has not reached order ID %s within %s".formatted(address, order, patience));
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }
}
