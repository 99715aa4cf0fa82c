package dev.ordinal.client;

import java.util.concurrent.CompletableFuture;

/**
 * A distributed lock: a key that one client at a time owns under a lease. It comes from {@link
 * OrdinalClient#lock} or {@link OrdinalClient#campaign}, and is released when it is closed or its
 * lease ends.
 *
 * <p><b>Fencing.</b> No lock can stop a paused process from continuing after its lease has ended.
 * So add {@link #guards} to each transaction that needs the lock. Pass the {@link #token} to other
 * systems, which must refuse a token lower than one that they have seen.
 */
public interface Lock extends AutoCloseable {
  Key key();

  /** The value of the key, which other clients can read. */
  Value value();

  /** The fencing token: the order ID of the acquisition. Every later owner has a higher one. */
  OrderId token();

  Lease lease();

  /**
   * Whether the lock is not {@linkplain #lost lost}, and its lease {@linkplain Lease#isHeld is
   * held}.
   */
  boolean isHeld();

  /**
   * Completes with the reason when the lock or its client is closed, its lease is lost, or somebody
   * has deleted its key or changed its value. The client reads the key once a second, or less often
   * if it holds over 100 locks. Dependent actions must not block.
   */
  CompletableFuture<String> lost();

  /**
   * Adds guards that refuse the transaction unless this acquisition still owns the key. A later
   * acquisition does not satisfy them, even under the same lease.
   */
  <B extends Writes<B>> B guards(B transaction);

  /**
   * Releases the key if this acquisition still owns it; the lease stays. Waits at most the commit
   * timeout, and not at all if the lease is lost. After that, the client keeps retrying while the
   * lease is held.
   */
  @Override
  void close();
}
