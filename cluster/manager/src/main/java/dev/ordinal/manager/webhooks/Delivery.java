package dev.ordinal.manager.webhooks;

import dev.ordinal.client.Lock;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.RetainedRange;
import dev.ordinal.common.Backoff;
import dev.ordinal.manager.api.EventLines;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Webhook;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts events to one receiver, on its own thread: in order, repeating each batch until it is
 * acknowledged.
 */
final class Delivery implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Delivery.class);

  /** If the manager dies, events acknowledged within this time before may be sent again. */
  private static final Duration WRITTEN_WITHIN = Duration.ofSeconds(1);

  /**
   * The position is also written when there are no events, or the store might delete the records
   * after it.
   */
  private static final Duration PASSED_WITHIN = Duration.ofMinutes(1);

  private static final Duration STORE_PAUSE = Duration.ofSeconds(1);
  private static final Duration PAUSE_MIN = Duration.ofMillis(250);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  private final Context context;
  private final Versioned<Webhook> webhook;
  private final ExecutorService thread = threads("webhook");

  Delivery(Context context, Versioned<Webhook> webhook) {
    this.context = context;
    this.webhook = webhook;
    thread.execute(this::run);
  }

  /** Of which each carries {@code name} in the log. */
  static ExecutorService threads(String name) {
    return Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name).factory());
  }

  /** What all deliveries share. */
  record Context(ClusterStore store, Realm realm, Lock turn, WebhookSender sender) {}

  /** Whether this delivery is for {@code wanted} in its current version. */
  boolean isOf(Versioned<Webhook> wanted) {
    return wanted.version() == webhook.version()
        && wanted.value().name().equals(webhook.value().name());
  }

  /** The pause between two attempts, which doubles each time. */
  static Duration pause(int failures) {
    return Backoff.ceiling(PAUSE_MIN, PAUSE_MAX, failures);
  }

  private void run() {
    try {
      while (context.turn().isHeld()) {
        try {
          follow();
        } catch (RuntimeException failure) {
          LOG.atWarn()
              .addKeyValue("webhook", webhook.value().name())
              .addKeyValue("why", failure)
              .log("a webhook continues from its stored position");
          Thread.sleep(STORE_PAUSE);
        }
      }
    } catch (InterruptedException closed) {
      // Another manager or another delivery continues.
    }
  }

  /** Delivers events from the stored position on, as long as possible. */
  private void follow() throws InterruptedException {
    DeliveryCursor cursor = new DeliveryCursor(context.store(), context.turn(), webhook);
    EventLines lines = new EventLines(webhook.value().format(), context.realm());
    try (EventTail tail = new EventTail(context.store(), lines, cursor.progress().after())) {
      while (context.turn().isHeld()) {
        Optional<Batch> next = tail.next(cursor.restNanos());
        if (next.isPresent()) {
          deliver(next.get(), cursor);
        }
        cursor.writeDue();
      }
    } catch (OrdinalException end) {
      skip(end.retained().orElseThrow(() -> end), cursor);
    } finally {
      writeLast(cursor);
    }
  }

  private void deliver(Batch batch, DeliveryCursor cursor) throws InterruptedException {
    if (batch.events().isEmpty()) {
      cursor.set(cursor.progress().through(batch.through()), PASSED_WITHIN);
      return;
    }
    for (int failures = 1; context.turn().isHeld(); failures++) {
      Optional<String> refusal = context.sender().post(webhook.value(), batch);
      if (refusal.isEmpty()) {
        cursor.set(cursor.progress().through(batch.through()), WRITTEN_WITHIN);
        return;
      }
      refused(refusal.get(), cursor);
      Thread.sleep(pause(failures));
    }
  }

  /** Stores why delivery fails, for the webhook's description. The same reason is written once. */
  private void refused(String why, DeliveryCursor cursor) {
    Webhook.Progress before = cursor.progress();
    Webhook.Progress now = before.refused(why, new Moment(System.currentTimeMillis()));
    if (!now.equals(before)) {
      LOG.atWarn()
          .addKeyValue("webhook", webhook.value().name())
          .addKeyValue("after", before.after())
          .addKeyValue("why", why)
          .log("a receiver does not acknowledge events");
      cursor.set(now, Duration.ZERO);
      cursor.write();
    }
  }

  /**
   * Skips events that the store no longer has, and stores the gap for the webhook's description.
   */
  private void skip(RetainedRange retained, DeliveryCursor cursor) {
    long after = cursor.progress().after();
    long next = Math.clamp(after, retained.floor().value(), retained.current().value());
    LOG.atWarn()
        .addKeyValue("webhook", webhook.value().name())
        .addKeyValue("after", after)
        .addKeyValue("through", next)
        .log("the store no longer has these events, the receiver will miss them");
    cursor.set(cursor.progress().skippedTo(next), Duration.ZERO);
    cursor.write();
  }

  /** Writes the last position. If that fails, the next delivery repeats a few events. */
  private void writeLast(DeliveryCursor cursor) {
    try {
      cursor.write();
    } catch (RuntimeException failure) {
      LOG.atInfo()
          .addKeyValue("webhook", webhook.value().name())
          .addKeyValue("why", failure.getMessage())
          .log("the last events will be sent again");
    }
  }

  /** Stops, and aborts a request in progress. */
  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
  }
}
