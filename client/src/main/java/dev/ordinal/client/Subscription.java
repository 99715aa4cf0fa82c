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
    /**
     * Receives a record with its time and its caller. The subscription calls this method, which
     * passes the record to {@link #accept} unless it is overridden.
     */
    default void onRecord(JournalRecord record, RecordStamp stamp) {
      accept(record);
    }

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

  /** A {@link Handler} for programs that need the time or the caller of each record. */
  interface StampedHandler extends Handler {
    @Override
    void onRecord(JournalRecord record, RecordStamp stamp);

    @Override
    default void accept(JournalRecord record) {
      onRecord(record, RecordStamp.NONE);
    }
  }
}
