package dev.ordinal.client.internal.loop;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Host;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tracks the incomplete futures of one component. Closing it fails them, and every future that is
 * created later. Thread-safe.
 */
public final class Promises {
  private final Host host;
  private final Runnable checkMayWait;
  private final String closedMessage;
  private final AtomicLong made = new AtomicLong();
  private final Map<Long, CompletableFuture<?>> open = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * @param checkMayWait see {@link Promise}
   * @param closedMessage the message with which they fail
   */
  public Promises(Host host, Runnable checkMayWait, String closedMessage) {
    this.host = host;
    this.checkMayWait = checkMayWait;
    this.closedMessage = closedMessage;
  }

  public <T> CompletableFuture<T> make() {
    CompletableFuture<T> promise = Promise.on(host, checkMayWait);
    Long place = made.incrementAndGet();
    open.put(place, promise);
    var _ = promise.whenComplete((value, failure) -> open.remove(place));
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
  public void close(Executor where) {
    closed = true;
    where.execute(() -> open.values().forEach(this::end));
  }

  private void end(CompletableFuture<?> promise) {
    promise.completeExceptionally(closed());
  }

  public OrdinalException closed() {
    return new OrdinalException(OrdinalException.Kind.CLOSED, closedMessage);
  }
}
