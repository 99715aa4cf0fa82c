package dev.ordinal.client.internal.commit;

import dev.ordinal.client.internal.call.StoreIdentity;
import java.util.BitSet;

/**
 * A client session, which makes retries idempotent. It assigns sequence numbers and tracks which
 * outcomes have arrived. Confined to the event loop.
 *
 * <p>The store keeps each outcome until the client acknowledges it, at most {@value #WINDOW} of
 * them. If an outcome stays unknown, the session is retired and the client opens a new one. That
 * sequence is never acknowledged, so its outcome can still be queried.
 */
public final class Session {
  /** How many sequences may be unacknowledged. */
  public static final int WINDOW = 256;

  private final long id;
  private final int generation;
  private final BitSet known = new BitSet(WINDOW);
  private long next = 1;
  private long acknowledgedThrough;
  private boolean retired;

  /** {@code generation} is that of {@link StoreIdentity}. */
  Session(long id, int generation) {
    this.id = id;
    this.generation = generation;
  }

  long id() {
    return id;
  }

  int generation() {
    return generation;
  }

  /** Whether another sequence fits into the window. */
  boolean hasCapacity() {
    return !retired && next <= acknowledgedThrough + WINDOW;
  }

  long nextSequence() {
    if (!hasCapacity()) {
      throw new IllegalStateException(
          "session %d is full: next %d, acknowledged through %d"
              .formatted(id, next, acknowledgedThrough));
    }
    return next++;
  }

  /** Records that the outcome of {@code sequence} has arrived, so the store may forget it. */
  void known(long sequence) {
    if (sequence <= acknowledgedThrough || sequence >= next) {
      throw new IllegalStateException(
          "session %d: outcome of %d, acknowledged through %d, next %d"
              .formatted(id, sequence, acknowledgedThrough, next));
    }
    known.set((int) (sequence % WINDOW));
    while (acknowledgedThrough + 1 < next && known.get(slot(acknowledgedThrough + 1))) {
      known.clear(slot(acknowledgedThrough + 1));
      acknowledgedThrough++;
    }
  }

  private static int slot(long sequence) {
    return (int) (sequence % WINDOW);
  }

  /** Every sequence through this one has a known outcome. */
  long acknowledgedThrough() {
    return acknowledgedThrough;
  }

  /** No new sequences: an outcome of it is unknown, or the store does not know it. */
  void retire() {
    retired = true;
  }

  boolean isRetired() {
    return retired;
  }
}
