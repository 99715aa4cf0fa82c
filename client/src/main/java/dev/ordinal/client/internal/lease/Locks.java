package dev.ordinal.client.internal.lease;

import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.loop.ClientLoop;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Acquires locks and wins elections. */
public final class Locks {
  public static final Duration FOREVER = Duration.ofDays(36_500);

  /** The polling interval, in case no change is reported. */
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

  /** How long an interrupted caller waits for a possible acquisition to be released. */
  private static final Duration GIVE_BACK_MAX = Duration.ofSeconds(3);

  private static final CompletableFuture<Void> GIVEN_BACK = CompletableFuture.completedFuture(null);

  private final OrdinalClient client;
  private final ClientLoop loop;
  private final Duration commitTimeout;
  private final Set<Acquisition> waiting = Collections.synchronizedSet(new LinkedHashSet<>());
  private final LockWatcher watcher;

  public Locks(OrdinalClient client, ClientLoop loop, Duration commitTimeout) {
    this.client = client;
    this.loop = loop;
    this.commitTimeout = commitTimeout;
    this.watcher = new LockWatcher(loop);
  }

  /** Fails all pending acquisitions, and loses all locks. */
  public void close() {
    List.copyOf(waiting)
        .forEach(each ->
            each.fail(OrdinalException.Kind.CLOSED, "was not acquired: the client is closed"));
    watcher.close();
  }

  /** Acquires {@code key} once it is free, within {@code timeout}. */
  public Acquisition lock(Key key, Lease lease, Duration timeout) {
    return new Acquisition(LockRows.ofLock(key, lease, nonce()), timeout);
  }

  /** As {@link #lock}, with a value that need not be unique. */
  public Acquisition campaign(Key key, Value proposal, Lease lease) {
    return new Acquisition(LockRows.ofCampaign(key, proposal, lease, nonce()), FOREVER);
  }

  /** Waits until the key is acquired. An interrupt ends the wait and releases the key. */
  public Lock await(Acquisition acquisition) throws InterruptedException {
    loop.checkMayWait();
    if (Thread.interrupted()) {
      throw new InterruptedException(
          "interrupted before %s was asked for".formatted(acquisition.key()));
    }
    CompletableFuture<Lock> taking = acquisition.start();
    try {
      return loop.await(taking, commitTimeout);
    } catch (InterruptedException e) {
      acquisition.abandon();
      acquisition.awaitGivenBack();
      throw e;
    } catch (OrdinalException e) {
      acquisition.abandon();
      throw e;
    }
  }

  private long nonce() {
    return loop.host().random().nextLong();
  }

  /** The attempts of one caller to own a key. */
  public final class Acquisition {
    private final LockRows rows;
    private final Duration timeout;
    private final long beganNanos = loop.nanoTime();
    private final CompletableFuture<Lock> taking = loop.promise();
    private volatile CompletableFuture<Void> asked = GIVEN_BACK;

    /** False once the store has denied a subscription. The key is then polled every second. */
    private volatile boolean maySubscribe = true;

    /** Begins with {@link #start}. */
    private Acquisition(LockRows rows, Duration timeout) {
      this.rows = rows;
      this.timeout = timeout;
    }

    private Key key() {
      return rows.key();
    }

    /** Starts acquiring. Completing or cancelling the future gives up. */
    public CompletableFuture<Lock> start() {
      waiting.add(this);
      var _ = taking.whenComplete((lock, failure) -> waiting.remove(this));
      ask();
      return taking;
    }

    private void ask() {
      if (taking.isDone()) {
        return;
      }
      asked = client.commitAsync(rows.acquire()).thenCompose(this::answered);
    }

    /** The future completes once an acquisition that is no longer wanted is released. */
    private CompletableFuture<Void> answered(Outcome outcome) {
      if (outcome instanceof Outcome.Committed committed && rows.lease().isHeld()) {
        HeldLock lock = new HeldLock(client, loop, rows, committed.order());
        watcher.watch(lock);
        return taking.complete(lock) ? GIVEN_BACK : lock.release();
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

    /** Gives up, also if the key was acquired just after the caller stopped waiting. */
    private void abandon() {
      taking.cancel(false);
      var _ = taking.thenAccept(Lock::close);
    }

    /** Waits briefly, after an interrupt, for a possible acquisition to be released. */
    void awaitGivenBack() throws InterruptedException {
      try {
        var _ = asked.get(GIVE_BACK_MAX.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException e) {
        // The release continues in the background.
      }
    }

    private OrdinalException.@Nullable Kind whyNot(Outcome outcome) {
      if (outcome instanceof Outcome.NotAccepted(var cause, _)
          && cause == Outcome.NotAccepted.Cause.CLOSED) {
        return OrdinalException.Kind.CLOSED;
      }
      if (!rows.lease().isHeld()) {
        return OrdinalException.Kind.LEASE_ENDED;
      }
      if (outcome instanceof Outcome.Refused refused) {
        return refused.refusals().stream()
            .map(Refusal::reason)
            .filter(reason -> !(reason instanceof RefusalReason.GuardFailed))
            .findFirst()
            .map(reason ->
                reason instanceof RefusalReason.LeaseEnded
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
          ? new HeldLock(client, loop, rows, OrderId.NONE).release()
          : GIVEN_BACK;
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
        var _ =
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
