package dev.ordinal.common;

import java.time.Duration;

/**
 * Limits the time that a program takes to stop when its process ends. Without a store, each lease
 * and each commit would wait for its own timeout. Leases that are not revoked expire.
 */
public record GracefulStop(Runnable stop, Duration limit) implements Runnable {
  /** Docker kills a container 10 s after it has asked it to stop. */
  private static final Duration USUAL = Duration.ofSeconds(8);

  public GracefulStop(Runnable stop) {
    this(stop, USUAL);
  }

  @Override
  public void run() {
    Thread thread = new Thread(stop, "stop");
    thread.setDaemon(true);
    thread.start();
    try {
      thread.join(limit.toMillis());
      if (thread.isAlive()) {
        System.err.printf(
            "stopped after %d s without finishing; the store may be down%n", limit.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
