package dev.ordinal.client;

import dev.ordinal.common.Internal;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A local, sorted copy of the rows under some prefixes, kept current by a subscription.
 *
 * <p>A {@link View} is a consistent snapshot at one order ID. It is free to take and stays valid
 * forever. A mirror has no gaps: after a lost connection it resumes after its own order ID. It
 * reloads all rows if it detects an inconsistency: an order ID that goes back, a change whose
 * predecessor it has not seen, or an order ID that the store no longer retains.
 *
 * <p>It needs the right {@code subscribe} on its prefixes. While the store refuses that, every
 * future that would have to wait fails with {@link OrdinalException.Kind#REFUSED}. The mirror keeps
 * its last view and retries every few seconds, so it continues once the right is granted.
 *
 * <p>It leaves a replica that is stalled or silent. If no replica has served it for the client's
 * {@link ClientBuilder#readTimeout}, the futures that wait fail with {@link OrdinalException}. The
 * mirror keeps its last view, and continues by itself when the store is back.
 */
public interface Mirror extends AutoCloseable {
  /**
   * The newest view. It waits only for the first load.
   *
   * @throws OrdinalException if that load fails, as {@link #awaitLoaded} does
   */
  View view();

  /**
   * As {@link #view}, but it never waits. Before the first load it is at {@link OrderId#NONE}.
   *
   * @hidden
   */
  @Internal
  @SuppressWarnings("InvalidBlockTag") // Error Prone does not know the tag.
  View peek();

  /** Completes, on the mirror's thread, with a view at {@code order} or later. */
  CompletableFuture<View> awaitOrder(OrderId order);

  /**
   * Completes with a view that has every commit acknowledged before this call, at the cost of one
   * small request. It fails with {@link OrdinalException} if no replica could report the current
   * order ID.
   */
  CompletableFuture<View> awaitCurrent();

  /** Completes with a view once the initial load is done. */
  CompletableFuture<View> awaitLoaded();

  /**
   * Calls {@code listener} for each event from now on, in order, on the mirror's thread. The first
   * is a {@link MirrorEvent.Loaded} with the current view. The mirror waits for the listener. If it
   * throws anything, that is logged and it gets the next event.
   *
   * @return a handle that removes the listener
   */
  Registration listen(Consumer<MirrorEvent> listener);

  /**
   * Calls {@code listener} on the mirror's own thread each time the store refuses the mirror. Use
   * it if your program only reads views or listens to events: both stand still without the right.
   *
   * @return closes the registration
   */
  Registration listenForRefusals(Consumer<OrdinalException> listener);

  /**
   * Moves the subscription to the leader whenever a caller waits for the mirror. A follower learns
   * of a commit up to a few milliseconds later. Use it for the few mirrors that wait for their own
   * commits: each one is work for the leader that a follower could do.
   */
  void preferLeader();

  /** Ends the subscription. Views stay readable, and pending futures fail. */
  @Override
  void close();

  /**
   * The rows of a mirror at one order ID: immutable, sorted and thread-safe. A view never asks the
   * store, so a read throws {@link IllegalArgumentException} if its key, or any part of its range,
   * is outside the mirror's prefixes.
   */
  interface View extends ReadView {
    int size();
  }

  /**
   * A listener's registration. Closing it does not wait: a call in progress continues, and a
   * listener of a loaded mirror still gets its first event. No other call begins.
   */
  interface Registration extends AutoCloseable {
    @Override
    void close();
  }
}
