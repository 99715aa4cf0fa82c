package dev.ordinal.client.internal.feed;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.CoalescedRequest;
import dev.ordinal.client.internal.loop.Errors;
import dev.ordinal.client.internal.loop.Promises;
import dev.ordinal.client.internal.read.StoreSnapshot;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The futures that wait until a mirror or a watch has reached an order ID. Any thread may begin a
 * wait, or close all. The other methods and all state belong to the feed's thread.
 *
 * @param <V> the view with which they complete
 */
public final class ViewWaits<V> {
  /** The pause before {@link #awaitCurrent} asks again, if the store has another history. */
  private static final Duration RELOAD_PAUSE = Duration.ofMillis(100);

  private final ClientLoop loop;
  private final Feed feed;
  private final Promises promises;
  private final CoalescedRequest<StoreSnapshot.Pin> current;
  private final Runnable onWait;
  private final TreeMap<OrderId, Set<CompletableFuture<V>>> waiting = new TreeMap<>();

  /** Null while the follower loads. */
  private @Nullable Reached<V> reached;

  private record Reached<V>(HistoryId history, OrderId order, Supplier<V> view) {}

  /**
   * @param current fetches an order ID that covers every acknowledged commit
   * @param onWait runs on the feed's thread when a wait begins
   */
  public ViewWaits(
      ClientLoop loop,
      Feed feed,
      Promises promises,
      CoalescedRequest<StoreSnapshot.Pin> current,
      Runnable onWait) {
    this.loop = loop;
    this.feed = feed;
    this.promises = promises;
    this.current = current;
    this.onWait = onWait;
  }

  public CompletableFuture<V> awaitOrder(OrderId order) {
    CompletableFuture<V> wait = promises.make();
    begin(order, wait);
    return wait;
  }

  /** Blocks until there is a view. The follower ends the wait if the store does not serve it. */
  public V awaitFirst() {
    CompletableFuture<V> first = awaitOrder(OrderId.NONE);
    try {
      return first.get();
    } catch (ExecutionException e) {
      throw Errors.of(e);
    } catch (InterruptedException e) {
      throw Errors.interrupted(e);
    } finally {
      first.cancel(false);
    }
  }

  private void begin(OrderId order, CompletableFuture<V> wait) {
    boolean _ =
        feed.run(() -> {
          onWait.run();
          if (reached != null && !reached.order.isBefore(order)) {
            wait.complete(reached.view.get());
          } else {
            add(order, wait);
            feed.askAgainIfRefused();
          }
        });
  }

  /** A future that is cancelled or times out is removed, because its order ID may never come. */
  @SuppressWarnings("UndefinedEquals") // A CompletableFuture equals only itself.
  private void add(OrderId order, CompletableFuture<V> wait) {
    waiting.computeIfAbsent(order, key -> new LinkedHashSet<>()).add(wait);
    var _ =
        wait.whenComplete((view, failure) -> {
          if (failure != null || !feed.inFeed()) {
            feed.run(() -> remove(order, wait));
          }
        });
  }

  @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
  private void remove(OrderId order, CompletableFuture<V> wait) {
    Set<CompletableFuture<V>> futures = waiting.get(order);
    if (futures != null && futures.remove(wait) && futures.isEmpty()) {
      waiting.remove(order);
    }
  }

  public CompletableFuture<V> awaitCurrent() {
    CompletableFuture<V> result = promises.make();
    completeWhenCurrent(result);
    return result;
  }

  private void completeWhenCurrent(CompletableFuture<V> result) {
    var _ =
        current
            .ask()
            .thenCompose(pin -> completeAt(pin, result))
            .whenComplete((nothing, failure) -> {
              if (failure != null) {
                result.completeExceptionally(Errors.of(failure));
              }
            });
  }

  /** After a restore, a view of the former history is not current, however high its order ID. */
  private CompletableFuture<Void> completeAt(StoreSnapshot.Pin pin, CompletableFuture<V> result) {
    CompletableFuture<V> wait = promises.make();
    var _ = result.whenComplete((view, failure) -> wait.cancel(false));
    CompletableFuture<Void> compared =
        wait.thenAccept(view -> {
          if (reached != null && reached.history.equals(pin.history())) {
            result.complete(view);
          } else {
            loop.after(RELOAD_PAUSE, () -> completeWhenCurrent(result));
          }
        });
    begin(pin.order(), wait);
    return compared;
  }

  /** Completes the waits for {@code order} and for all order IDs before it. */
  public void reached(HistoryId history, OrderId order, Supplier<V> view) {
    reached = new Reached<>(history, order, view);
    while (!waiting.isEmpty() && !order.isBefore(waiting.firstKey())) {
      Map.Entry<OrderId, Set<CompletableFuture<V>>> first = waiting.pollFirstEntry();
      first.getValue().forEach(wait -> wait.complete(view.get()));
    }
  }

  /** No wait ends until a new view is {@link #reached}. */
  public void reloading() {
    reached = null;
  }

  public void fail(OrdinalException cause) {
    waiting.values().stream()
        .flatMap(Set::stream)
        .forEach(wait -> wait.completeExceptionally(cause));
    waiting.clear();
  }

  /** Fails all futures on both threads: a listener may block the feed, or a callback the loop. */
  public void close() {
    promises.close(feed::run);
    promises.close(loop::run);
  }
}
