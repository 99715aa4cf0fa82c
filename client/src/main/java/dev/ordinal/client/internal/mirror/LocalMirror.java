package dev.ordinal.client.internal.mirror;

import dev.ordinal.client.Mirror;
import dev.ordinal.client.MirrorEvent;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.feed.Feed;
import dev.ordinal.client.internal.feed.FeedMessage;
import dev.ordinal.client.internal.feed.StreamGapException;
import dev.ordinal.client.internal.feed.ViewWaits;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.CoalescedRequest;
import dev.ordinal.client.internal.loop.Promises;
import dev.ordinal.client.internal.read.StoreSnapshot;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A mirror fed by a {@link Feed}. All state but the published view is confined to the feed's
 * thread.
 */
public final class LocalMirror implements Mirror, Feed.Follower {
  private final ClientLoop loop;
  private final MirrorState state;
  private final Feed feed;
  private final Listeners<MirrorEvent> listeners;
  private final Listeners<OrdinalException> refusalListeners;
  private final ViewWaits<View> waits;
  private final Promises promises;

  /** It has no view, which would keep the rows of that time for ever. */
  private final CompletableFuture<Boolean> firstLoad;

  private final Runnable onClose;
  private volatile MirrorView published;
  private volatile boolean isLoaded;
  private volatile boolean prefersLeader;

  /**
   * @param current fetches an order ID that covers every acknowledged commit
   */
  public LocalMirror(
      ClientLoop loop,
      Replicas replicas,
      MirrorState state,
      CoalescedRequest<StoreSnapshot.Pin> current,
      Consumer<Feed.Follower> onClose) {
    this.loop = loop;
    this.promises = new Promises(loop.host(), this::checkMayWait, "the mirror is closed");
    this.firstLoad = promises.make();
    this.state = state;
    this.published = state.view();
    this.feed = new Feed(loop, replicas, loop.transport().newThread("ordinal-mirror"), this);
    this.listeners = new Listeners<>(feed);
    this.refusalListeners = new Listeners<>(feed);
    this.waits = new ViewWaits<>(loop, feed, promises, current, this::onWait);
    this.onClose = () -> onClose.accept(this);
  }

  @Override
  public void start() {
    feed.start();
  }

  /** Whether this is the mirror's own thread, which its listeners run on. */
  public boolean inOwnThread() {
    return feed.inFeed();
  }

  public boolean hasOnlyKeys() {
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
    return isLoaded ? published.unread() : waits.awaitFirst();
  }

  @Override
  public View peek() {
    return published;
  }

  @Override
  public CompletableFuture<View> awaitLoaded() {
    return firstLoad.isDone() ? firstLoad.thenApply(loaded -> view()) : awaitOrder(OrderId.NONE);
  }

  @Override
  public CompletableFuture<View> awaitOrder(OrderId order) {
    return waits.awaitOrder(order);
  }

  @Override
  public CompletableFuture<View> awaitCurrent() {
    return waits.awaitCurrent();
  }

  @Override
  public void preferLeader() {
    prefersLeader = true;
  }

  private void onWait() {
    if (prefersLeader && state.isLoaded()) {
      feed.moveToLeader();
    }
  }

  @Override
  public Registration listen(Consumer<MirrorEvent> consumer) {
    var listener = listeners.create(consumer);
    boolean open =
        feed.run(() -> {
          listener.start();
          if (firstLoad.isDone()) {
            listener.tell(new MirrorEvent.Loaded(published.unread()));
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
      isLoaded = true;
      listeners.tell(event);
    }
    published = state.view();
    if (state.isLoaded()) {
      firstLoad.complete(true);
      waits.reached(published.history(), published.order(), published::unread);
    }
  }

  @Override
  public void onGap(OrdinalException cause) {
    state.reload();
    waits.reloading();
  }

  @Override
  public void onRefused(OrdinalException cause) {
    waits.fail(cause);
    refusalListeners.tell(cause);
  }

  @Override
  public void onUnavailable(OrdinalException cause) {
    waits.fail(cause);
  }

  @Override
  public void close() {
    waits.close();
    feed.close();
    onClose.run();
  }
}
