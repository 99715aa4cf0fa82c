package dev.ordinal.common;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A bounded queue that any thread fills and one thread empties. It waits through a {@link Host}.
 */
public final class Mailbox<T> {

  private final Host host;
  private final int itemsMax;
  private final Deque<T> items = new ArrayDeque<>();
  private CompletableFuture<Boolean> filled = new CompletableFuture<>();

  public Mailbox(Host host, int itemsMax) {
    this.host = host;
    this.itemsMax = itemsMax;
  }

  /** Adds an item, or returns false if the queue is full. */
  public synchronized boolean offer(T item) {
    if (items.size() == itemsMax) {
      return false;
    }
    items.add(item);
    filled.complete(true);
    return true;
  }

  /** Waits until there is an item or the time is over, and returns whether there is one. */
  public boolean await(Duration timeout) throws InterruptedException {
    return host.await(whenFilled(), timeout);
  }

  /** Waits for the oldest item, and removes it. */
  public T take() throws InterruptedException {
    host.await(whenFilled());
    return remove();
  }

  /** As {@link #take}; returns null if there is none in time. */
  public @Nullable T poll(Duration timeout) throws InterruptedException {
    return await(timeout) ? remove() : null;
  }

  /** Removes all items, without waiting. */
  public synchronized List<T> drain() {
    List<T> all = List.copyOf(items);
    items.clear();
    return all;
  }

  private synchronized T remove() {
    return items.remove();
  }

  private synchronized CompletableFuture<Boolean> whenFilled() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (items.isEmpty()) {
      filled = new CompletableFuture<>();
    }
    return filled;
  }
}
