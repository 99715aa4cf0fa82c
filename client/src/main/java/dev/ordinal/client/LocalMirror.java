package dev.ordinal.client;

import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A mirror fed by a {@link Feed}. All state but the published view is confined to the feed's
 * thread.
 */
final class LocalMirror implements Mirror, Feed.Follower, StoreClient.Follower {
  private static final Logger LOG = LoggerFactory.getLogger(LocalMirror.class);

  private final ClientLoop loop;
  private final MirrorState state;
  private final Feed feed;
  private final List<Consumer<MirrorEvent>> listeners = new ArrayList<>();
  private final List<Consumer<OrdinalException>> refusalListeners = new ArrayList<>();
  private final TreeMap<OrderId, List<CompletableFuture<View>>> waiting = new TreeMap<>();
  private final Promises promises;

  /** It has no view, which would keep the rows of that time for ever. */
  private final CompletableFuture<Boolean> firstLoad;

  private final CoalescedRequest<OrderId> current;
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
      CoalescedRequest<OrderId> current,
      Consumer<Mirror> onClose) {
    this.loop = loop;
    this.promises = new Promises(loop.host(), this::checkMayWait, "the mirror is closed");
    this.firstLoad = promises.make();
    this.state = state;
    this.published = state.view();
    this.feed = new Feed(loop, replicas, "ordinal-mirror", this);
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
            waiting.computeIfAbsent(order, key -> new ArrayList<>()).add(reached);
            feed.askAgainIfRefused();
          }
          if (prefersLeader && state.isLoaded()) {
            feed.moveToLeader();
          }
        });
  }

  @Override
  public CompletableFuture<View> awaitCurrent() {
    CompletableFuture<View> reached = promises.make();
    var unused =
        current
            .ask()
            .whenComplete((order, failure) -> {
              if (failure == null) {
                endAt(order, reached);
              } else {
                reached.completeExceptionally(OrdinalException.of(failure));
              }
            });
    return reached;
  }

  @Override
  public void preferLeader() {
    prefersLeader = true;
  }

  private boolean hasReached(OrderId order) {
    return state.isLoaded() && !published.order().isBefore(order);
  }

  @Override
  public Registration listen(Consumer<MirrorEvent> listener) {
    boolean open =
        feed.run(() -> {
          listeners.add(listener);
          if (firstLoad.isDone()) {
            tell(listener, new MirrorEvent.Loaded(published));
          }
        });
    if (!open) {
      throw promises.closed();
    }
    return () -> feed.run(() -> listeners.remove(listener));
  }

  @Override
  public Registration listenForRefusals(Consumer<OrdinalException> listener) {
    boolean open =
        feed.run(() -> {
          refusalListeners.add(listener);
          feed.askAgainIfRefused();
        });
    if (!open) {
      throw promises.closed();
    }
    return () -> feed.run(() -> refusalListeners.remove(listener));
  }

  @Override
  public SubscribeRequest next() {
    return state.next();
  }

  @Override
  public void accept(SubscribeReply reply) throws StreamGapException {
    List<MirrorEvent> events = state.accept(reply);
    for (MirrorEvent event : events) {
      if (feed.isClosed()) {
        return;
      }
      published = (MirrorView) event.view();
      listeners.forEach(listener -> tell(listener, event));
    }
    published = state.view();
    if (state.isLoaded()) {
      firstLoad.complete(true);
      completeReached();
    }
  }

  private static void tell(Consumer<MirrorEvent> listener, MirrorEvent event) {
    try {
      listener.accept(event);
    } catch (RuntimeException e) {
      LOG.atWarn()
          .addKeyValue("order", event.view().order())
          .setCause(e)
          .log("a mirror's listener failed; it is called again with the next event");
    }
  }

  private void completeReached() {
    Iterator<Map.Entry<OrderId, List<CompletableFuture<View>>>> reached =
        waiting.headMap(published.order(), true).entrySet().iterator();
    while (reached.hasNext()) {
      List<CompletableFuture<View>> futures = reached.next().getValue();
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
        .flatMap(List::stream)
        .forEach(future -> future.completeExceptionally(cause));
    waiting.clear();
    for (Consumer<OrdinalException> listener : refusalListeners) {
      try {
        listener.accept(cause);
      } catch (RuntimeException e) {
        LOG.atWarn().setCause(e).log("a mirror's listener for refusals failed");
      }
    }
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
