package dev.ordinal.common;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A fair, reentrant lock that waits through a {@link Host}, so its holder may wait too. */
public final class Mutex {

  private final Host host;

  /** The holder, and then those that wait. */
  private final Deque<Turn> turns = new ArrayDeque<>(2);

  private record Turn(Thread thread, CompletableFuture<Boolean> begun) {}

  public Mutex(Host host) {
    this.host = host;
  }

  /** Runs {@code body} while it holds the lock. */
  public void run(Runnable body) {
    boolean _ =
        call(() -> {
          body.run();
          return true;
        });
  }

  /** The same, with a result. */
  public <T extends @Nullable Object> T call(Supplier<T> body) {
    Turn own = new Turn(Thread.currentThread(), new CompletableFuture<>());
    try {
      if (!enter(own)) {
        host.join(own.begun());
      }
      return body.get();
    } finally {
      leave(own);
    }
  }

  /** Returns whether this thread holds the lock. */
  private synchronized boolean enter(Turn own) {
    turns.add(own);
    return turns.element().thread().equals(own.thread());
  }

  private synchronized void leave(Turn own) {
    turns.remove(own);
    if (!turns.isEmpty()) {
      turns.element().begun().complete(true);
    }
  }
}
