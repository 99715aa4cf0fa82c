package dev.ordinal.manager.webhooks;

import dev.ordinal.client.Lock;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Webhook;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The position of a receiver. It is written to the store with a delay, not after every event. */
final class DeliveryCursor {
  /** The time to the next check while there is nothing to write. */
  private static final long REST_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ClusterStore store;
  private final Lock turn;
  private final Versioned<Webhook> webhook;
  private Webhook.Progress progress;
  private boolean written = true;
  private long dueNanos;

  /** Begins at the stored position. */
  DeliveryCursor(ClusterStore store, Lock turn, Versioned<Webhook> webhook) {
    this.store = store;
    this.turn = turn;
    this.webhook = webhook;
    this.progress = store.current().progress(webhook.value().name());
  }

  Webhook.Progress progress() {
    return progress;
  }

  /** Sets the position, to be written within {@code delay}. */
  void set(Webhook.Progress next, Duration delay) {
    long due = System.nanoTime() + delay.toNanos();
    dueNanos = written || due - dueNanos < 0 ? due : dueNanos;
    written = false;
    progress = next;
  }

  /** The time until {@link #writeDue} has something to do. */
  long restNanos() {
    return written ? REST_NANOS : Math.max(0, dueNanos - System.nanoTime());
  }

  void writeDue() {
    if (restNanos() == 0) {
      write();
    }
  }

  /**
   * Writes the position if necessary, but not if the webhook was changed, as then another delivery
   * takes over.
   */
  void write() {
    if (written) {
      return;
    }
    String name = webhook.value().name();
    boolean _ =
        store.changeIf(
            seen ->
                seen.webhook(name)
                    .filter(present -> present.version() == webhook.version())
                    .isPresent(),
            draft -> draft.put(turn, name, progress));
    written = true;
  }
}
