package dev.ordinal.client.internal.loop;

import dev.ordinal.client.OrdinalException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a failure of the application's code from harming the thread that calls it. */
public final class Callbacks {
  private static final Logger LOG = LoggerFactory.getLogger(Callbacks.class);

  private final Transport transport;

  public Callbacks(Transport transport) {
    this.transport = transport;
  }

  /** Runs {@code callback}, and logs whatever it throws with {@code warning}. */
  public void run(Runnable callback, String warning) {
    try {
      callback.run();
    } catch (Throwable failure) { // Other JVM languages also throw checked exceptions.
      failed(failure, warning);
    }
    clearInterrupt();
  }

  /** A flag that stays set would fail the blocking calls of the next callback. */
  public static void clearInterrupt() {
    boolean _ = Thread.interrupted();
  }

  public void failed(Throwable failure, String warning) {
    if (failure instanceof Error error) {
      transport.onCallbackError(error);
    }
    LOG.atWarn().setCause(failure).log(warning);
  }

  /** Reports the end of a subscription whose handler does not listen for it. */
  public static void unhandledEnd(OrdinalException cause) {
    LOG.atWarn()
        .addKeyValue("reason", cause.getMessage())
        .log("a subscription has ended; override onEnd of its handler to react");
  }
}
