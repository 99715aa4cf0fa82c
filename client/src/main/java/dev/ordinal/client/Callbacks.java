package dev.ordinal.client;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a failure of the application's code from harming the thread that calls it. */
final class Callbacks {
  private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);

  private final Transport transport;

  Callbacks(Transport transport) {
    this.transport = transport;
  }

  /** Runs {@code callback}, and logs whatever it throws with {@code warning}. */
  void run(Runnable callback, String warning) {
    try {
      callback.run();
    } catch (Throwable failure) { // Other JVM languages also throw checked exceptions.
      failed(failure, warning);
    }
    clearInterrupt();
  }

  /** A flag that stays set would fail the blocking calls of the next callback. */
  static void clearInterrupt() {
    boolean unused = Thread.interrupted();
  }

  void failed(Throwable failure, String warning) {
    if (failure instanceof Error error) {
      transport.onCallbackError(error);
    }
    LOG.atWarn().setCause(failure).log(warning);
  }

  /** Reports the end of a subscription whose handler does not listen for it. */
  static void unhandledEnd(OrdinalException cause) {
    LOG.atWarn()
        .addKeyValue("reason", cause.getMessage())
        .log("a subscription has ended; override onEnd of its handler to react");
  }
}
