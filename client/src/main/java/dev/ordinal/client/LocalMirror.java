package dev.ordinal.client;

import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A mirror fed by a {@link Feed}. All state but the published view is confined to the feed's
 * thread.
 */
final class LocalMirror implements Mirror, Feed.Follower, StoreClient.Follower {
  /** The pause before {@link #awaitCurrent} asks again, if the store has another history. */
  private static final Duration RELOAD_PAUSE = Duration.ofMillis(100);

  private final ClientLoop loop;
  private final MirrorState state;
  private final Feed feed;
  private final Listeners<MirrorEvent> listeners;
  private final Listeners<OrdinalException> refusalListeners;
  private final TreeMap<OrderId, Set<CompletableFuture<View>>> waiting = new TreeMap<>();
  private final Promises promises;

  /** It has no view, which would keep the rows of that time for ever. */
  private final CompletableFuture<Boolean> firstLoad;

  private final CoalescedRequest<StoreSnapshot.Pin> current;
  private final Runnable onClose;
  private volatile MirrorView published;
  private volatile boolean prefersLeader;

  /**
   * @param current fetches an order ID that covers every acknowledged commit
   */
  LocalMirror(
      ClientLoop loop,
      Replicas replicas,
      MirrorState state,
      CoalescedRequest<StoreSnapshot.Pin> current,
      Consumer<Mirror> onClose) {
    this.loop = loop;
    this.promises = new Promises(loop.host(), this::checkMayWait, "the mirror is closed");
    this.firstLoad = promises.make();
    this.state = state;
    this.published = state.view();
    this.feed = new Feed(loop, replicas, "ordinal-mirror", this);
    this.listeners = new Listeners<>(feed);
    this.refusalListeners = new Listeners<>(feed);
    this.current = current;
    this.onClose = () -> onClose.accept(this);
  }

  @Override
  public void start() {
    feed.start();
  }

  /** Whether this is the mirror's own thread, which its listeners run on. */
  boolean inOwnThread() {
    return feed.inFeed();
  }

  boolean hasOnlyKeys() {
    return state.hasOnlyKeys();
  }

  private void checkMayWait() {
    if (inOwnThread()) {
      throw new IllegalStateException(
          "this thread brings the mirror up to date and must not wait for it; a listener reads the"
              + " view of its event, or chains with an Async method");
    }
    loop.checkMayWait();
  }

  @Override
  public View view() {
    return published;
  }

  @Override
  public CompletableFuture<View> awaitLoaded() {
    return firstLoad.isDone() ? firstLoad.thenApply(loaded -> published) : awaitOrder(OrderId.NONE);
  }

  @Override
  public CompletableFuture<View> awaitOrder(OrderId order) {
    CompletableFuture<View> reached = promises.make();
    endAt(order, reached);
    return reached;
  }

  private void endAt(OrderId order, CompletableFuture<View> reached) {
    boolean unused =
        feed.run(() -> {
          if (hasReached(order)) {
            reached.complete(published);
          } else {
            addWaiting(order, reached);
            feed.askAgainIfRefused();
          }
          if (prefersLeader && state.isLoaded()) {
            feed.moveToLeader();
          }
        });
  }

  /** A future that is cancelled or times out is removed, because its order ID may never come. */
  private void addWaiting(OrderId order, CompletableFuture<View> reached) {
    waiting.computeIfAbsent(order, key -> new LinkedHashSet<>()).add(reached);
    var unused =
        reached.whenComplete((view, failure) -> {
          if (failure != null || !inOwnThread()) {
            feed.run(() -> removeWaiting(order, reached));
          }
        });
  }

  @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
  private void removeWaiting(OrderId order, CompletableFuture<View> reached) {
    Set<CompletableFuture<View>> futures = waiting.get(order);
    if (futures != null && futures.remove(reached) && futures.isEmpty()) {
      waiting.remove(order);
    }
  }

  @Override
  public CompletableFuture<View> awaitCurrent() {
    CompletableFuture<View> result = promises.make();
    completeWhenCurrent(result);
    return result;
  }

  private void completeWhenCurrent(CompletableFuture<View> result) {
    var unused =
        current
            .ask()
            .thenCompose(pin -> completeAt(pin, result))
            .whenComplete((nothing, failure) -> {
              if (failure != null) {
                result.completeExceptionally(OrdinalException.of(failure));
              }
            });
  }

  /** After a restore, a view of the former history is not current, however high its order ID. */
  private CompletableFuture<Void> completeAt(
      StoreSnapshot.Pin pin, CompletableFuture<View> result) {
    CompletableFuture<View> reached = promises.make();
    var unused = result.whenComplete((view, failure) -> reached.cancel(false));
    CompletableFuture<Void> compared =
        reached.thenAccept(view -> {
          if (view.history().equals(pin.history())) {
            result.complete(view);
          } else {
            loop.after(RELOAD_PAUSE, () -> completeWhenCurrent(result));
          }
        });
    endAt(pin.order(), reached);
    return compared;
  }

  @Override
  public void preferLeader() {
    prefersLeader = true;
  }

  private boolean hasReached(OrderId order) {
    return state.isLoaded() && !published.order().isBefore(order);
  }

  @Override
  public Registration listen(Consumer<MirrorEvent> consumer) {
    var listener = listeners.create(consumer);
    boolean open =
        feed.run(() -> {
          listener.start();
          if (firstLoad.isDone()) {
            listener.tell(new MirrorEvent.Loaded(published));
          }
        });
    if (!open) {
      throw promises.closed();
    }
    return listener;
  }

  @Override
  public Registration listenForRefusals(Consumer<OrdinalException> consumer) {
    var listener = refusalListeners.create(consumer);
    boolean open =
        feed.run(() -> {
          listener.start();
          feed.askAgainIfRefused();
        });
    if (!open) {
      throw promises.closed();
    }
    return listener;
  }

  @Override
  public SubscribeRequest next() {
    return state.next();
  }

  @Override
  public void accept(FeedMessage message) throws StreamGapException {
    List<MirrorEvent> events = state.accept(message);
    for (MirrorEvent event : events) {
      if (feed.isClosed()) {
        return;
      }
      published = (MirrorView) event.view();
      listeners.tell(event);
    }
    published = state.view();
    if (state.isLoaded()) {
      firstLoad.complete(true);
      completeReached();
    }
  }

  private void completeReached() {
    Iterator<Map.Entry<OrderId, Set<CompletableFuture<View>>>> reached =
        waiting.headMap(published.order(), true).entrySet().iterator();
    while (reached.hasNext()) {
      Set<CompletableFuture<View>> futures = reached.next().getValue();
      reached.remove();
      futures.forEach(future -> future.complete(published));
    }
  }

  @Override
  public void onGap(OrdinalException cause) {
    state.reload();
  }

  @Override
  public void onRefused(OrdinalException cause) {
    waiting.values().stream()
        .flatMap(Set::stream)
        .forEach(future -> future.completeExceptionally(cause));
    waiting.clear();
    refusalListeners.tell(cause);
  }

  @Override
  public void close() {
    // Fail the futures on both threads: a listener may block the feed, or a callback the loop.
    promises.close(feed::run);
    promises.close(loop::run);
    feed.close();
    onClose.run();
  }
}
