package dev.ordinal.client;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Tracks the incomplete futures of one component. Closing it fails them, and every future that is
 * created later. Thread-safe.
 */
final class Promises {
  private final Runnable checkMayWait;
  private final String closedMessage;
  private final Map<Object, CompletableFuture<?>> open = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * @param checkMayWait see {@link Promise}
   * @param closedMessage the message with which they fail
   */
  Promises(Runnable checkMayWait, String closedMessage) {
    this.checkMayWait = checkMayWait;
    this.closedMessage = closedMessage;
  }

  <T> CompletableFuture<T> make() {
    CompletableFuture<T> promise = new Promise<>(checkMayWait);
    Object place = new Object();
    open.put(place, promise);
    var unused = promise.whenComplete((value, failure) -> open.remove(place));
    if (closed) {
      end(promise);
    }
    return promise;
  }

  /**
   * Fails all futures.
   *
   * @param where runs their dependent actions; call again with another executor if it may be
   *     blocked
   */
  void close(Executor where) {
    closed = true;
    where.execute(() -> open.values().forEach(this::end));
  }

  private void end(CompletableFuture<?> promise) {
    promise.completeExceptionally(closed());
  }

  OrdinalException closed() {
    return new OrdinalException(OrdinalException.Kind.CLOSED, closedMessage);
  }
}
