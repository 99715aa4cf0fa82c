package dev.ordinal.client;

import dev.ordinal.client.internal.loop.Callbacks;

/** A running {@link OrdinalClient#subscribe}; reconnects by itself until it is closed. */
public interface Subscription extends AutoCloseable {
  /** Stops the subscription. After it returns, only a handler call in progress may continue. */
  @Override
  void close();

  /**
   * Receives the records of a subscription in order and without gaps. Calls come one at a time, on
   * the subscription's own thread. If a call throws, the same record is delivered again, after a
   * pause of up to a second and without a limit.
   */
  interface Handler {
    /** Receives the next record. */
    void accept(JournalRecord record);

    /** Everything through {@code order} that matches was delivered. */
    default void onProgress(OrderId order) {}

    /**
     * No replica has served the subscription for the client's {@link ClientBuilder#readTimeout}. It
     * keeps trying, and will resume without a gap. Until then, this method is called once in each
     * such period.
     */
    default void onUnavailable(OrdinalException cause) {}

    /**
     * The subscription has ended for good, for example because its next records are no longer
     * retained, or the identity lacks the right {@code subscribe}. Closing the subscription or its
     * client does not call it. By default it logs a warning.
     */
    default void onEnd(OrdinalException cause) {
      Callbacks.unhandledEnd(cause);
    }
  }
}
