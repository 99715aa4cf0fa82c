package dev.ordinal.client.internal.watch;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.internal.call.LastOutcome;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.feed.Feed;
import dev.ordinal.client.internal.feed.FeedMessage;
import dev.ordinal.client.internal.feed.StreamGapException;
import dev.ordinal.client.internal.feed.ViewWaits;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.client.internal.loop.CoalescedRequest;
import dev.ordinal.client.internal.loop.Promises;
import dev.ordinal.client.internal.loop.SharedLoop;
import dev.ordinal.client.internal.read.StoreSnapshot;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A watch of pools, fed by a {@link Feed}. It has no listeners that could block, so it runs on the
 * client's event loop. A scheduler then gets its outcome and its next view without a thread switch.
 * All state but the published view is confined to that loop.
 */
public final class LocalPoolWatch implements PoolWatch, Feed.Follower {
  private final Replicas replicas;
  private final PoolWatchState state;
  private final Feed feed;
  private final ViewWaits<View> waits;
  private final Runnable onClose;
  private volatile View published;
  private volatile boolean isLoaded;

  /** The {@link LastOutcome#count} that the subscription has followed. */
  private long followedOutcomes;

  /**
   * @param current fetches an order ID that covers every acknowledged commit
   */
  public LocalPoolWatch(
      ClientLoop loop,
      Replicas replicas,
      PoolWatchState state,
      CoalescedRequest<StoreSnapshot.Pin> current,
      Consumer<Feed.Follower> onClose) {
    this.replicas = replicas;
    this.state = state;
    this.published = state.empty();
    this.feed = new Feed(loop, replicas, new SharedLoop(loop.transport().loop()), this);
    Promises promises = new Promises(loop.host(), loop::checkMayWait, "the watch is closed");
    this.waits = new ViewWaits<>(loop, feed, promises, current, this::followLastOutcome);
    this.onClose = () -> onClose.accept(this);
  }

  @Override
  public void start() {
    feed.start();
  }

  @Override
  public View view() {
    return isLoaded ? published : waits.awaitFirst();
  }

  @Override
  public View peek() {
    return published;
  }

  @Override
  public CompletableFuture<View> awaitOrder(OrderId order) {
    return waits.awaitOrder(order);
  }

  @Override
  public CompletableFuture<View> awaitCurrent() {
    return waits.awaitCurrent();
  }

  /**
   * A wait is mostly for the client's last outcome. A client without a new outcome does not know
   * which replica leads, or is even alive, so its watch stays where it is.
   */
  private void followLastOutcome() {
    LastOutcome last = replicas.lastOutcome();
    if (last.count() == followedOutcomes) {
      return;
    }
    if (last.isOutside(published.history())) {
      waits.reloading(); // The store was restored, so the view lacks that outcome.
    }
    if (feed.shareConnectionTo(last.address())) {
      followedOutcomes = last.count();
    }
  }

  @Override
  public SubscribeRequest next() {
    return state.next();
  }

  @Override
  public void accept(FeedMessage message) throws StreamGapException {
    if (message.reply().getHistory() != published.history().value()) {
      waits.reloading();
    }
    View view = state.accept(message);
    if (view != null && !isOutdated(view)) {
      if (!view.history().equals(published.history())
          && replicas.lastOutcome().isOutside(view.history())) {
        followedOutcomes = replicas.lastOutcome().count(); // It came before the restore.
      }
      published = view;
      isLoaded = true;
      waits.reached(view.history(), view.order(), () -> view);
    }
  }

  /** A replica begins a stream with the latest state. Should one lag, the view does not go back. */
  private boolean isOutdated(View view) {
    return view.history().equals(published.history()) && view.order().isBefore(published.order());
  }

  @Override
  public void onGap(OrdinalException cause) {
    // The published view still holds, and the next stream begins with all pools anyway.
  }

  @Override
  public void onRefused(OrdinalException cause) {
    waits.fail(cause);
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
