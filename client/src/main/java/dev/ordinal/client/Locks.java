package dev.ordinal.client;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Implements locks and elections. */
final class Locks {
  /*
   * Each acquisition writes something unique: the value of a lock, or an extra row beside a
   * candidate's proposal. All its later transactions are guarded by that. So they are idempotent,
   * and never touch the key of a later owner, even one with the same proposal and lease.
   */

  /**
   * The prefix of the rows that identify campaigns. A random part, a slash and the election's key
   * follow. The store checks access to such a row by the election's key.
   */
  private static final String CAMPAIGNS = "ordinal/campaign/";

  static final Duration FOREVER = Duration.ofDays(36_500);

  /** The polling interval, in case no change is reported. */
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  /** How long an interrupted caller waits for a possible acquisition to be released. */
  private static final Duration GIVE_BACK_MAX = Duration.ofSeconds(3);

  private static final CompletableFuture<Void> GIVEN_BACK = CompletableFuture.completedFuture(null);

  private final OrdinalClient client;
  private final ClientLoop loop;
  private final Duration commitTimeout;
  private final Set<Acquisition> waiting = Collections.synchronizedSet(new LinkedHashSet<>());

  Locks(OrdinalClient client, ClientLoop loop, Duration commitTimeout) {
    this.client = client;
    this.loop = loop;
    this.commitTimeout = commitTimeout;
  }

  /** Fails all pending acquisitions. */
  void close() {
    List.copyOf(waiting)
        .forEach(each ->
            each.fail(OrdinalException.Kind.CLOSED, "was not acquired: the client is closed"));
  }

  /** Acquires {@code key} once it is free, within {@code timeout}. */
  Acquisition lock(Key key, Lease lease, Duration timeout) {
    Value own = Value.of(String.format(Locale.ROOT, "lease %d, lock %s", lease.id(), unique()));
    return new Acquisition(lease, List.of(put(key, own, lease)), timeout);
  }

  /** As {@link #lock}, with a value that need not be unique. */
  Acquisition campaign(Key key, Value proposal, Lease lease) {
    Operation.Put mark = put(campaignKey(key), Value.of(key.bytes()), lease);
    return new Acquisition(lease, List.of(put(key, proposal, lease), mark), FOREVER);
  }

  /** A very long key is truncated. Its start still matches the same access prefixes. */
  private Key campaignKey(Key election) {
    ByteString whole = ByteString.copyFromUtf8(CAMPAIGNS + unique() + "/").concat(election.bytes());
    return Key.of(whole.substring(0, Math.min(whole.size(), Key.BYTES_MAX)).toByteArray());
  }

  /** Waits until the key is acquired. An interrupt ends the wait and releases the key. */
  Lock await(Acquisition acquisition) throws InterruptedException {
    loop.checkMayWait();
    if (Thread.interrupted()) {
      throw new InterruptedException(
          "interrupted before %s was asked for".formatted(acquisition.key()));
    }
    CompletableFuture<Lock> taking = acquisition.start();
    try {
      return loop.await(taking, commitTimeout);
    } catch (InterruptedException e) {
      taking.cancel(false);
      acquisition.awaitGivenBack();
      throw e;
    } catch (OrdinalException e) {
      taking.cancel(false);
      throw e;
    }
  }

  private static Operation.Put put(Key key, Value value, Lease lease) {
    return new Operation.Put(key, value, false, Tenure.leased(lease));
  }

  private String unique() {
    return "%016x".formatted(loop.host().random().nextLong());
  }

  /** One attempt to own a key, from the first try to its release. */
  final class Acquisition implements Lock {
    private final Lease lease;
    private final List<Operation.Put> rows;
    private final Duration timeout;
    private final long beganNanos = loop.nanoTime();
    private final CompletableFuture<Lock> taking = loop.promise();
    private final AtomicBoolean closed = new AtomicBoolean();
    private volatile CompletableFuture<Void> asked = GIVEN_BACK;
    private volatile OrderId token = OrderId.NONE;

    /** False once the store has denied a subscription. The key is then polled every second. */
    private volatile boolean maySubscribe = true;

    /**
     * Begins with {@link #start}.
     *
     * @param rows what it puts; the first is the key that is wanted
     */
    private Acquisition(Lease lease, List<Operation.Put> rows, Duration timeout) {
      this.lease = lease;
      this.rows = rows;
      this.timeout = timeout;
    }

    @Override
    public Key key() {
      return rows.get(0).key();
    }

    @Override
    public Value value() {
      return rows.get(0).value();
    }

    @Override
    public OrderId token() {
      return token;
    }

    @Override
    public Lease lease() {
      return lease;
    }

    @Override
    public boolean isHeld() {
      return !closed.get() && lease.isHeld();
    }

    @Override
    public <B extends GroupSteps<B>> B guards(B transaction) {
      B guarded = transaction.require(lease.guard());
      for (Operation.Put row : rows) {
        guarded = guarded.require(Guard.valueEquals(row.key(), row.value()));
      }
      return guarded;
    }

    /** Starts acquiring. Completing or cancelling the future gives up. */
    CompletableFuture<Lock> start() {
      waiting.add(this);
      var unused = taking.whenComplete((lock, failure) -> waiting.remove(this));
      ask();
      return taking;
    }

    private void ask() {
      if (taking.isDone()) {
        return;
      }
      Transaction.Builder take = Transaction.blind().require(Guard.absent(key()));
      rows.forEach(take::operation);
      asked = client.commitAsync(take.build()).thenCompose(this::answered);
    }

    /** The future completes once an acquisition that is no longer wanted is released. */
    private CompletableFuture<Void> answered(Outcome outcome) {
      if (outcome instanceof Outcome.Committed committed && lease.isHeld()) {
        token = committed.order();
        return taking.complete(this) ? GIVEN_BACK : release();
      }
      OrdinalException.Kind why = whyNot(outcome);
      if (why == null && outcome instanceof Outcome.Refused refused) {
        awaitChange(refused.currentOrder());
        return GIVEN_BACK;
      }
      CompletableFuture<Void> back = giveBack(outcome);
      fail(why == null ? OrdinalException.Kind.OTHER : why, "was not acquired: " + outcome);
      return back;
    }

    private void fail(OrdinalException.Kind why, String what) {
      taking.completeExceptionally(new OrdinalException(why, key() + " " + what));
    }

    /** Waits briefly, after an interrupt, for a possible acquisition to be released. */
    void awaitGivenBack() throws InterruptedException {
      try {
        var unused = asked.get(GIVE_BACK_MAX.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException e) {
        // The release continues in the background.
      }
    }

    private OrdinalException.@Nullable Kind whyNot(Outcome outcome) {
      if (outcome.equals(Committer.CLOSED)) {
        return OrdinalException.Kind.CLOSED;
      }
      if (!lease.isHeld()) {
        return OrdinalException.Kind.LEASE_ENDED;
      }
      if (outcome instanceof Outcome.Refused refused) {
        return refused.refusals().stream()
            .map(Refusal::kind)
            .filter(kind -> kind != Refusal.Kind.GUARD)
            .findFirst()
            .map(kind ->
                kind == Refusal.Kind.LEASE_ENDED
                    ? OrdinalException.Kind.LEASE_ENDED
                    : OrdinalException.Kind.REFUSED)
            .orElse(null);
      }
      return outcome instanceof Outcome.Invalid
          ? OrdinalException.Kind.INVALID
          : OrdinalException.Kind.UNAVAILABLE;
    }

    /** Releases the key if it may have been acquired. Completes after the first attempt. */
    private CompletableFuture<Void> giveBack(Outcome outcome) {
      return outcome instanceof Outcome.Committed || outcome instanceof Outcome.Unknown
          ? release()
          : GIVEN_BACK;
    }

    /** Releases the key, and retries in the background until that succeeds or the lease ends. */
    private CompletableFuture<Void> release() {
      Transaction.Builder release = guards(Transaction.blind());
      rows.forEach(row -> release.delete(row.key()));
      return client
          .commitAsync(release.build())
          .thenAccept(outcome -> {
            boolean isOpen =
                outcome instanceof Outcome.Unknown || outcome instanceof Outcome.NotAccepted;
            if (isOpen && lease.isHeld()) {
              loop.after(
                  LOOK_AGAIN,
                  () -> {
                    var unused = release();
                  });
            }
          });
    }

    @Override
    public void close() {
      if (closed.compareAndSet(false, true)) {
        loop.linger(release(), commitTimeout);
      }
    }

    /** Asks again when the key has changed after {@code order}, or after a while. */
    private void awaitChange(OrderId order) {
      Duration left = timeout.minusNanos(loop.nanoTime() - beganNanos);
      if (left.isNegative() || left.isZero()) {
        fail(OrdinalException.Kind.TIMED_OUT, "is still held by another owner after " + timeout);
        return;
      }
      CompletableFuture<Void> changed = new CompletableFuture<>();
      try {
        Subscription subscription =
            maySubscribe ? client.subscribe(order, List.of(key()), new Watch(changed)) : () -> {};
        loop.after(
            left.compareTo(LOOK_AGAIN) < 0 ? left : LOOK_AGAIN, () -> changed.complete(null));
        var unused =
            changed.thenRun(() -> {
              subscription.close();
              ask();
            });
      } catch (OrdinalException closed) {
        taking.completeExceptionally(closed);
      }
    }

    /** Completes {@code changed} at the first change of the key. */
    private final class Watch implements Subscription.Handler {
      private final CompletableFuture<Void> changed;

      Watch(CompletableFuture<Void> changed) {
        this.changed = changed;
      }

      @Override
      public void accept(JournalRecord change) {
        changed.complete(null);
      }

      @Override
      public void onEnd(OrdinalException cause) {
        if (cause.kind() == OrdinalException.Kind.REFUSED) {
          maySubscribe = false;
        }
      }
    }
  }
}
