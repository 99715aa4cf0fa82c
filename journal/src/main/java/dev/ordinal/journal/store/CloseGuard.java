package dev.ordinal.journal.store;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Delays closing RocksDB until no thread uses it. A call on freed native memory would crash the
 * JVM.
 */
final class CloseGuard {
  private final AtomicInteger users = new AtomicInteger();
  private volatile boolean ended;

  /** Must be paired with {@link #leave}. Throws {@link IllegalStateException} once closed. */
  void enter() {
    users.incrementAndGet();
    if (ended) {
      leave();
      throw new IllegalStateException("the state store is closed");
    }
  }

  void leave() {
    if (users.decrementAndGet() == 0 && ended) {
      synchronized (this) {
        notifyAll();
      }
    }
  }

  /** Rejects new users and waits for the current ones. Returns false if it was already called. */
  synchronized boolean end() {
    if (ended) {
      return false;
    }
    ended = true;
    boolean interrupted = false;
    while (users.get() > 0) {
      try {
        wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return true;
  }
}
