package dev.ordinal.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The door to a store: one for each program, used by all its threads.
 *
 * <p><b>Threads.</b> A client has one thread of its own, which does its network I/O and completes
 * its futures. What is chained on a future runs there unless it is chained with {@code …Async}: it
 * may commit again, and must not wait. Blocking methods throw {@link IllegalStateException} on that
 * thread, and so do {@code get} and {@code join} of futures that have not ended; methods called
 * {@code close} do not wait there.
 */
public interface OrdinalClient extends AutoCloseable {
  /** A client with the defaults of {@link ClientBuilder}. */
  static OrdinalClient connect(List<String> addresses) {
    return builder(addresses).connect();
  }

  /**
   * Starts a client's settings.
   *
   * @param addresses host:port of some replicas, at least one; others are learned as leaders
   */
  static ClientBuilder builder(List<String> addresses) {
    return new ClientBuilder(addresses);
  }

  /**
   * Commits, and returns when the outcome is known or the commit timeout has passed. An interrupt
   * ends the waiting only: the outcome is then {@link Outcome.Unknown}, the thread's interrupt flag
   * stays set.
   */
  Outcome commit(Transaction transaction);

  /**
   * Commits without waiting. The client never ends the future exceptionally; who cancels it, or
   * gives it a timeout, changes nothing about the transaction. Transactions committed while others
   * are on their way travel together.
   */
  CompletableFuture<Outcome> commitAsync(Transaction transaction);

  /**
   * As {@link #commitAsync}. If the transaction is refused because something that it read has
   * changed, the answer also says what the keys hold now that it read: so the next attempt needs no
   * read, and can be made at once on the client's own thread.
   *
   * <pre>{@code
   * CompletableFuture<Outcome> increment(ReadView view) {
   *   long next = 1 + view.get(total).map(row -> Long.parseLong(row.value().text())).orElse(0L);
   *   Transaction write =
   *       Transaction.reading(view).read(total).put(total, Value.of(Long.toString(next))).build();
   *   return client
   *       .attemptAsync(write)
   *       .thenCompose(done ->
   *           done.present().isPresent()
   *               ? increment(done.present().get())
   *               : CompletableFuture.completedFuture(done.outcome()));
   * }
   * }</pre>
   */
  default CompletableFuture<CommitAttempt> attemptAsync(Transaction transaction) {
    return commitAsync(transaction).thenApply(CommitAttempt::of);
  }

  /**
   * Runs {@code body} on a snapshot and commits what it wrote. If something that it read has
   * changed, it runs again on a snapshot not older than that change, at most as often as {@link
   * ClientBuilder#transactAttempts} says. Any other outcome is returned at once. The body has no
   * effects but on its view: it may run more than once. Without any writes or guards nothing is
   * committed; the outcome is then {@link Outcome.Committed} at the snapshot's order ID.
   *
   * @throws OrdinalException if a read fails; nothing was committed
   */
  <T extends @Nullable Object> Transacted<T> transact(Function<TransactionView, T> body);

  /**
   * As {@link #transact(Function)}, without waiting. The body runs on {@code executor}, where it
   * may wait for what it reads; the future ends exceptionally with what {@code transact} throws.
   */
  default <T extends @Nullable Object> CompletableFuture<Transacted<T>> transactAsync(
      Function<TransactionView, T> body, Executor executor) {
    return CompletableFuture.supplyAsync(() -> transact(body), executor);
  }

  /**
   * As {@link #transactAsync(Function, Executor)}, on a thread of its own. For many at a time, give
   * an executor that limits them.
   */
  default <T extends @Nullable Object> CompletableFuture<Transacted<T>> transactAsync(
      Function<TransactionView, T> body) {
    return transactAsync(body, StoreClient::onOwnThread);
  }

  /**
   * As {@link #transact(Function)}, on views of {@code mirror}: what the body reads costs nothing,
   * and has to lie under the mirror's prefixes. It runs on what the mirror has at first, since the
   * store checks what was read; if it throws, or writes nothing, or something has changed, again on
   * a current view, whose result counts. That view comes from the store in a listener of the
   * mirror, which cannot wait for it, and if the mirror has not caught up in half the read timeout.
   */
  <T extends @Nullable Object> Transacted<T> transact(
      Mirror mirror, Function<TransactionView, T> body);

  /** A snapshot not older than any acknowledged commit. */
  default Snapshot snapshot() {
    return snapshot(Consistency.linearizable());
  }

  Snapshot snapshot(Consistency consistency);

  /** A copy of the rows under {@code prefixes} that follows the store; none for all rows. */
  Mirror mirror(List<Key> prefixes);

  /**
   * Delivers every record after {@code after} that changes a key under {@code prefixes} (none:
   * every record), until it is closed.
   */
  Subscription subscribe(OrderId after, List<Key> prefixes, Subscription.Handler handler);

  /**
   * The same for a program that kept {@code after} since an earlier run, with the {@link
   * Snapshot#history} that it belongs to. The subscription ends at once if the store has lost its
   * majority since and goes on in another history, where the order ID means something else.
   */
  default Subscription subscribe(
      HistoryId history, OrderId after, List<Key> prefixes, Subscription.Handler handler) {
    HistoryId present = snapshot().history();
    if (history.equals(HistoryId.ANY) || history.equals(present)) {
      return subscribe(after, prefixes, handler);
    }
    handler.onEnd(
        new OrdinalException(
            OrdinalException.Kind.OUT_OF_RANGE,
            "the history is %s and was %s".formatted(present, history)));
    return () -> {};
  }

  /**
   * A new lease, which this client keeps alive until it is closed, lost, or the client is closed.
   *
   * @param ttl how long the store keeps it after the last sign of life, 1 ms to a year; below a few
   *     seconds a busy or electing store may not hear of signs of life in time
   * @throws OrdinalException if no lease could be made
   */
  Lease lease(Duration ttl);

  /** As {@link #lease}, without waiting. Who cancels the future has no lease. */
  default CompletableFuture<Lease> leaseAsync(Duration ttl) {
    throw new UnsupportedOperationException("this client makes leases only where it may wait");
  }

  /**
   * A new lease that nobody keeps alive: it ends when {@code time} has passed, unless it is closed
   * before, whatever becomes of this client. For what is reserved until a deadline.
   *
   * @param time 1 ms to a year; the store may take some seconds more, never less
   * @throws OrdinalException if no lease could be made
   */
  Lease leaseFor(Duration time);

  /** As {@link #leaseFor}, without waiting. Who cancels the future has no lease. */
  default CompletableFuture<Lease> leaseForAsync(Duration time) {
    throw new UnsupportedOperationException("this client makes leases only where it may wait");
  }

  /**
   * Waits until nobody owns {@code key}, and takes it: it then holds a value of this lock's own.
   * Those who wait are not served in any order. Whatever is thrown, the client gives back by itself
   * what it may have taken.
   *
   * @throws InterruptedException if the thread is interrupted before the key is known to be taken
   * @throws OrdinalException with {@link OrdinalException.Kind#LEASE_ENDED} if the lease ends
   *     before; otherwise if the store does not answer, or refuses
   */
  default Lock lock(Key key, Lease lease) throws InterruptedException {
    return campaign(key, Value.of("lease " + lease.id()), lease);
  }

  /**
   * As {@link #lock(Key, Lease)}, but gives up after {@code timeout}; what was asked for by then is
   * still waited for.
   *
   * @param timeout from 0, which asks once
   * @throws OrdinalException also with {@link OrdinalException.Kind#TIMED_OUT} if somebody else
   *     still owns the key then
   */
  default Lock lock(Key key, Lease lease, Duration timeout) throws InterruptedException {
    throw new UnsupportedOperationException("this client has no locks with a timeout");
  }

  /**
   * As {@link #lock(Key, Lease)}, without waiting. Who cancels the future, or gives it a timeout,
   * gives up: what was taken by then is given back.
   */
  default CompletableFuture<Lock> lockAsync(Key key, Lease lease) {
    throw new UnsupportedOperationException("this client locks only where it may wait");
  }

  /**
   * An election: waits until nobody owns {@code key} and takes it with {@code proposal}, which the
   * others read there (observe the leader with a {@link Mirror} of the key: the order ID of its row
   * is the leader's token). Closing the lock resigns. As {@link #lock} otherwise; a row under
   * {@code ordinal/campaign/} tells the acquisition from others with the same proposal.
   */
  Lock campaign(Key key, Value proposal, Lease lease) throws InterruptedException;

  /** As {@link #campaign}, without waiting; the future is like that of {@link #lockAsync}. */
  default CompletableFuture<Lock> campaignAsync(Key key, Value proposal, Lease lease) {
    throw new UnsupportedOperationException("this client campaigns only where it may wait");
  }

  /**
   * What became of a transaction whose outcome was {@link Outcome.Unknown}; empty if the store has
   * not decided it so far. It may still do so, if a copy is on its way. It is {@link
   * Outcome.Unknown} for good once the session has ended or its outcome was acknowledged.
   */
  default Optional<Outcome> queryOutcome(TransactionId transaction) {
    return queryOutcome(transaction.session(), transaction.sequence());
  }

  /** The same for the transaction that has these numbers. */
  Optional<Outcome> queryOutcome(long session, long sequence);

  /** As {@link #queryOutcome(TransactionId)}, without waiting. */
  default CompletableFuture<Optional<Outcome>> queryOutcomeAsync(TransactionId transaction) {
    throw new UnsupportedOperationException("this client asks only where it may wait");
  }

  /** What the replica at {@code address} (host:port) says about itself. */
  ReplicaStatus status(String address);

  /** {@link #status(String)} with the digest at {@code digestAt}. */
  ReplicaStatus status(String address, OrderId digestAt);

  /**
   * The feature level, and how full the store is, as the replica at {@code address} (host:port)
   * sees them. Empty if that replica runs version 0.2 or older.
   */
  default Optional<ReplicaHealth> health(String address) {
    return Optional.empty();
  }

  /** How much of the past is kept, and how to change that. */
  Retention retention();

  /** The replicas of the store, and how they change: for operators. */
  Membership membership();

  /** Who may do what, and how that changes: for administrators. */
  default AccessControl access() {
    throw new UnsupportedOperationException("this client cannot show the rules of access");
  }

  /** The addresses that the client was given. */
  List<String> addresses();

  ClientFigures figures();

  /**
   * Accepts nothing new, ends reads, mirrors and subscriptions, waits for outcomes under way at
   * most until their timeout, and closes the session if every outcome is known. An interrupt ends
   * the waiting, and leaves outcomes {@link Outcome.Unknown}. In a callback on the client's own
   * thread it does not wait; a callback that keeps this thread is waited for some seconds.
   */
  @Override
  void close();
}
