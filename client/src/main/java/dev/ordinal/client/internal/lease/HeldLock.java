package dev.ordinal.client.internal.lease;

import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.Writes;
import dev.ordinal.client.internal.loop.ClientLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A lock from its acquisition to its release. */
final class HeldLock implements Lock {
  /** The pause between two attempts to release it. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final OrdinalClient client;
  private final ClientLoop loop;
  private final LockRows rows;
  private final OrderId token;
  private final CompletableFuture<String> lost;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** The guards then prove nothing: a plain put of the same proposal satisfies them. */
  private volatile boolean hasLostRow;

  /**
   * @param token {@link OrderId#NONE} if the outcome of the acquisition is unknown
   */
  HeldLock(OrdinalClient client, ClientLoop loop, LockRows rows, OrderId token) {
    this.client = client;
    this.loop = loop;
    this.rows = rows;
    this.token = token;
    this.lost = loop.promise();
  }

  @Override
  public Key key() {
    return rows.key();
  }

  @Override
  public Value value() {
    return rows.value();
  }

  @Override
  public OrderId token() {
    return token;
  }

  @Override
  public Lease lease() {
    return rows.lease();
  }

  @Override
  public boolean isHeld() {
    return !lost.isDone() && lease().isHeld();
  }

  @Override
  public CompletableFuture<String> lost() {
    return lost.copy();
  }

  @Override
  public <B extends Writes<B>> B guards(B transaction) {
    return rows.guards(transaction);
  }

  void lose(String why) {
    lost.complete(why);
  }

  /** Reads its rows, and loses the lock if somebody has changed one. */
  CompletableFuture<Void> check() {
    return rows.losses(client.snapshot(), token)
        .thenAccept(losses -> losses.forEach(this::loseRow));
  }

  private void loseRow(Key key, String how) {
    hasLostRow = true;
    lose("the key %s was %s".formatted(key, how));
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      CompletableFuture<Void> released = release();
      if (lease().isHeld()) {
        loop.linger(released);
      }
    }
  }

  /**
   * Deletes its rows, and retries in the background until that succeeds or the lease ends. The
   * future completes after the first attempt.
   */
  CompletableFuture<Void> release() {
    lose("closed");
    return (hasLostRow ? deleteIntactRows() : deleteRows())
        .thenAccept(done -> {
          if (!done && lease().isHeld()) {
            loop.after(
                PAUSE,
                () -> {
                  var _ = release();
                });
          }
        });
  }

  private CompletableFuture<Boolean> deleteRows() {
    return client
        .commitAsync(rows.release())
        .thenCompose(outcome ->
            outcome instanceof Outcome.Refused && lease().isHeld()
                ? deleteIntactRows()
                : CompletableFuture.completedFuture(isFinal(outcome)));
  }

  /** If somebody has changed one row, the other must not stay for as long as the lease. */
  private CompletableFuture<Boolean> deleteIntactRows() {
    Snapshot snapshot = client.snapshot();
    return rows.losses(snapshot, token)
        .thenCompose(losses -> {
          List<Key> intact = rows.keys().stream().filter(key -> !losses.containsKey(key)).toList();
          if (intact.isEmpty()) {
            return CompletableFuture.completedFuture(true);
          }
          Transaction.Builder deletion = Transaction.reading(snapshot);
          intact.forEach(deletion::delete);
          return client.commitAsync(deletion.build()).thenApply(HeldLock::isFinal);
        })
        .exceptionally(unread -> false);
  }

  private static boolean isFinal(Outcome outcome) {
    return outcome instanceof Outcome.Committed || outcome instanceof Outcome.Invalid;
  }
}
