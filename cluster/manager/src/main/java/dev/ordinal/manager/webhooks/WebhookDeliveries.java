package dev.ordinal.manager.webhooks;

import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Webhook;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Posts events to all webhooks while no other manager does. */
public final class WebhookDeliveries implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookDeliveries.class);

  /**
   * The time between two looks for changed webhooks, in the local copy. Without webhooks, only a
   * change causes a look.
   */
  private static final long LOOK_MILLIS = 200;

  /** After this time another manager continues if this one has died. */
  private static final Duration LEASE = Duration.ofSeconds(10);

  private static final long PAUSE_MILLIS = TimeUnit.SECONDS.toMillis(1);

  private final OrdinalClient client;
  private final ClusterStore store;
  private final Realm realm;
  private final ExecutorService thread = Delivery.threads("webhooks");
  private final Mailbox<Boolean> changes;

  /**
   * Begins.
   *
   * @param client is not closed by this class, nor is {@code store}; close both after it
   */
  public WebhookDeliveries(OrdinalClient client, ClusterStore store, Realm realm) {
    this.client = client;
    this.store = store;
    this.realm = realm;
    this.changes = new Mailbox<>(client.host(), 1);
    store.listen(() -> changes.offer(true));
    thread.execute(this::run);
  }

  private void run() {
    try {
      while (true) {
        try {
          takeTurn();
        } catch (RuntimeException failure) {
          LOG.atWarn().addKeyValue("why", failure).log("webhooks wait for the store");
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException closed) {
      // Another manager continues.
    }
  }

  private void takeTurn() throws InterruptedException {
    while (store.latest().webhooks().isEmpty()) {
      Thread.sleep(LOOK_MILLIS);
      boolean _ = changes.take();
    }
    try (Lease lease = client.lease(LEASE)) {
      Lock turn = client.lock(ClusterStore.DELIVERY, lease);
      LOG.atInfo().log("this manager posts events to webhooks now");
      try (WebhookSender sender = new WebhookSender()) {
        deliver(new Delivery.Context(store, realm, turn, sender));
      }
    }
  }

  private void deliver(Delivery.Context context) throws InterruptedException {
    SortedMap<String, Delivery> deliveries = new TreeMap<>();
    try {
      while (context.turn().isHeld()) {
        refresh(deliveries, context);
        Thread.sleep(LOOK_MILLIS);
      }
    } finally {
      deliveries.values().forEach(Delivery::close);
    }
  }

  /** Runs one delivery for the current version of each webhook. */
  private void refresh(SortedMap<String, Delivery> deliveries, Delivery.Context context) {
    List<Versioned<Webhook>> wanted = store.latest().webhooks();
    deliveries
        .values()
        .removeIf(delivery -> {
          boolean over = wanted.stream().noneMatch(delivery::isOf);
          if (over) {
            delivery.close();
          }
          return over;
        });
    wanted.forEach(webhook ->
        deliveries.computeIfAbsent(webhook.value().name(), _ -> new Delivery(context, webhook)));
  }

  /** Stores all positions, so that another manager can continue at once. */
  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
  }
}
