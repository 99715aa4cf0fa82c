package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.entry.LoggedEntry;

/** Estimates the memory of a queued message. */
final class MessageSize {
  private static final long OVERHEAD_BYTES = 128;

  private MessageSize() {}

  static long of(Message message) {
    long bytes = OVERHEAD_BYTES;
    if (message instanceof Message.WithEntries carrier) {
      for (LoggedEntry logged : carrier.entries()) {
        bytes += OVERHEAD_BYTES + logged.entry().payload().length();
      }
    }
    return bytes;
  }
}
