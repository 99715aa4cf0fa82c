package dev.ordinal.client;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A local, ordered copy of the rows under some prefixes, that follows the store.
 *
 * <p>It is pinned to an order ID at any moment: a {@link View} is the exact state at one order ID,
 * never a mixture, costs nothing to take and stays valid for ever. It has no gaps by construction:
 * after a lost connection it resumes with the record after its own order ID; whatever does not fit
 * (an order ID that goes back, a change whose predecessor it has not seen, an order ID that the
 * store no longer retains) makes it throw its rows away and read them anew.
 *
 * <p>It needs the right {@code subscribe} on its prefixes. While the store refuses that, every
 * future that would have to wait fails with {@link OrdinalException.Kind#REFUSED}. The mirror keeps
 * its last view and asks again every few seconds, so it continues once the right is granted.
 */
public interface Mirror extends AutoCloseable {
  /** The rows now; waits for nothing. Empty at {@link OrderId#NONE} before the first load. */
  View view();

  /** Ends with a view at {@code order} or later; on the mirror's own thread. */
  CompletableFuture<View> awaitOrder(OrderId order);

  /**
   * Ends with a view that has every commit acknowledged before this call, for the price of one
   * small question to the store. As long as the mirror cannot reach the store it does not end:
   * bound it with {@link CompletableFuture#orTimeout}.
   *
   * @throws OrdinalException in the future, if no replica could say what that is
   */
  CompletableFuture<View> awaitCurrent();

  /** Ends with a view once everything was read for the first time. */
  CompletableFuture<View> awaitLoaded();

  /**
   * Calls {@code listener} for each event from now on, in order, on the mirror's own thread; the
   * first is a {@link MirrorEvent.Loaded} with the present view. The mirror waits for it. One that
   * throws is logged and called again with the next event.
   *
   * @return closes the registration
   */
  Registration listen(Consumer<MirrorEvent> listener);

  /**
   * Calls {@code listener} on the mirror's own thread each time the store refuses the mirror. Use
   * it if your program only reads views or listens to events: both stand still without the right.
   *
   * @return closes the registration
   */
  default Registration listenForRefusals(Consumer<OrdinalException> listener) {
    throw new UnsupportedOperationException("this mirror does not report refusals");
  }

  /** Ends the subscription; views stay readable, waiting futures end exceptionally. */
  @Override
  void close();

  /** The rows of a mirror at one order ID: immutable, ordered, safe for any thread. */
  interface View extends ReadView {
    int size();
  }

  /** A listener's registration. */
  interface Registration extends AutoCloseable {
    @Override
    void close();
  }
}
