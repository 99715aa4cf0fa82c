package dev.ordinal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A lease owns the keys that are put with it ({@link Tenure#leased}) and its claims on counters
 * ({@link Operation#claim}). When it ends, the store deletes those keys and releases those claims
 * atomically. The client sends keep-alives, unless the lease has a {@linkplain
 * OrdinalClient#leaseFor fixed duration}.
 *
 * <p><b>Expiry.</b> The store ends a lease by replicated time, never before the time to live has
 * passed since the last keep-alive. {@link #isHeld} is the client's conservative estimate: it
 * counts from when the last acknowledged keep-alive was <em>sent</em>. A process can still be
 * paused between that check and its next action. So add {@link #guard} to every transaction that
 * must not commit without the lease.
 */
public interface Lease extends AutoCloseable {
  /** The lease's ID. */
  long id();

  Duration ttl();

  /** Whether the lease is certain to be alive, by this client's clock. */
  boolean isHeld();

  /**
   * Completes with the reason when the lease is lost: it ended in the store, could not be kept
   * alive in time, or was closed. Dependent actions run on the client's event loop.
   */
  CompletableFuture<String> lost();

  /** A guard that holds if the lease is alive when the transaction is applied. */
  default Guard guard() {
    return Guard.leaseAlive(id());
  }

  /**
   * Revokes the lease, which deletes its keys and releases its claims. Waits at most the read
   * timeout, or until an interrupt. If no replica is reachable, the lease expires by itself.
   *
   * <p>If the lease is lost, this does not wait, so a stalled store cannot keep a program from
   * stopping its work.
   */
  @Override
  void close();
}
