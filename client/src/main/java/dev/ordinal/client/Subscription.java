package dev.ordinal.client;

import java.util.function.Consumer;

/** A running {@link OrdinalClient#subscribe}; reconnects by itself until it is closed. */
public interface Subscription extends AutoCloseable {
  /** Stops the subscription. After it returns, only a handler call in progress may continue. */
  @Override
  void close();

  /**
   * Receives the records of a subscription in order and without gaps. Calls come one at a time, on
   * the subscription's own thread. If a call throws, the same record is delivered again.
   */
  interface Handler extends Consumer<JournalRecord> {
    /** Everything through {@code order} that matches was delivered. */
    default void onProgress(OrderId order) {}

    /**
     * The subscription has ended for good, for example because its next records are no longer
     * retained, or the identity lacks the right {@code subscribe}.
     */
    default void onEnd(OrdinalException cause) {}
  }
}
