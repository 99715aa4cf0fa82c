package dev.ordinal.client.internal.transact;

import dev.ordinal.client.CommitAttempt;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Transacted;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import dev.ordinal.client.internal.call.RetryPolicy;
import dev.ordinal.client.internal.read.ContendedKeys;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The retry loop of optimistic transactions: read, run the body, commit. */
public final class Transactor {
  /*
   * Conflicts are handled in three stages. The first refusal returns the rows for the next attempt,
   * which saves a read. A second conflict on a written key marks it as hot, and the next read
   * queues for a turn at the leader. Randomised backoff covers what turns cannot: ranges, keys that
   * are only read, and writers that do not ask for turns.
   */

  private final Host host;
  private final Views views;
  private final Function<Transaction, CommitAttempt> commit;
  private final ContendedKeys contended;
  private final int attemptsMax;

  public Transactor(
      Host host,
      Views views,
      Function<Transaction, CommitAttempt> commit,
      ContendedKeys contended,
      int attemptsMax) {
    this.host = host;
    this.views = views;
    this.commit = commit;
    this.contended = contended;
    this.attemptsMax = attemptsMax;
  }

  /** The source of the views that a body reads. */
  public interface Views {
    /** A linearizable view. */
    ReadView current();

    /** As {@link #current()}, for a body that will read {@code keys}. */
    default ReadView current(Collection<Key> keys) {
      return current();
    }

    /** A local view that may be stale; empty if there is none. */
    default Optional<ReadView> cached() {
      return Optional.empty();
    }
  }

  public <T extends @Nullable Object> Transacted<T> run(Function<TransactionView, T> body) {
    Optional<ReadView> cached = views.cached();
    Optional<Transacted<T>> quick = cached.flatMap(view -> tryOn(view, body));
    return quick.isPresent() ? quick.get() : runOnCurrent(body, cached.isPresent() ? 1 : 0);
  }

  /**
   * Tries the body on a view that may be stale. That is safe if it writes, because the commit
   * validates its reads. Any other result may be wrong, so it returns empty.
   */
  private <T extends @Nullable Object> Optional<Transacted<T>> tryOn(
      ReadView source, Function<TransactionView, T> body) {
    RecordingView view = new RecordingView(source);
    T value;
    try {
      value = view.run(body);
    } catch (Exception | AssertionError perhapsOutdated) {
      if (perhapsOutdated instanceof InterruptedException) {
        throw perhapsOutdated;
      }
      return Optional.empty();
    }
    if (view.isReadOnly()) {
      return Optional.empty();
    }
    Outcome outcome = commit.apply(view.transaction()).outcome();
    boolean outdated = isRetryable(outcome) || outcome instanceof Outcome.OutOfRange;
    return outdated ? Optional.empty() : Optional.of(new Transacted<>(value, outcome, 1));
  }

  /**
   * @param before how often the body has run
   */
  private <T extends @Nullable Object> Transacted<T> runOnCurrent(
      Function<TransactionView, T> body, int before) {
    Repeats repeats = new Repeats();
    Optional<ReadView> source = Optional.of(views.current());
    for (int attempt = before + 1; ; attempt++) {
      long began = host.nanoTime();
      RecordingView view = new RecordingView(source.orElseThrow());
      T value = view.run(body);
      contended.leftUnchanged(view::readOnly);
      CommitAttempt done =
          view.isReadOnly()
              ? new CommitAttempt(
                  new Outcome.Committed(view.order(), List.of(), Map.of()), Optional.empty())
              : repeats.commit(view);
      if (attempt < attemptsMax && isRetryable(done.outcome())) {
        Duration took = Duration.ofNanos(host.nanoTime() - began);
        source = repeats.next(attempt, view, done, took);
      } else {
        source = Optional.empty();
      }
      if (source.isEmpty()) {
        return new Transacted<>(value, done.outcome(), attempt);
      }
    }
  }

  private static boolean isRetryable(Outcome outcome) {
    return outcome instanceof Outcome.TooOld
        || (outcome instanceof Outcome.Refused refused && refused.isConflict());
  }

  /** The state that the attempts of one call share. */
  private final class Repeats {
    private final Backoff backoff = RetryPolicy.backoff(host);
    private OrderId atLeast = OrderId.NONE;
    private boolean askedForTurn;

    CommitAttempt commit(RecordingView view) {
      Transaction transaction = view.transaction();
      if (transaction.readOrder().isPresent() && view.order().isBefore(atLeast)) {
        throw new OrdinalException(
            OrdinalException.Kind.OTHER,
            "a linearizable read was at order ID %s although %s is committed"
                .formatted(view.order(), atLeast));
      }
      return commit.apply(transaction);
    }

    /** The view for the next attempt; empty after an interrupt, whose flag stays set. */
    Optional<ReadView> next(int attempt, RecordingView view, CommitAttempt refused, Duration took) {
      if (refused.outcome() instanceof Outcome.Refused conflict) {
        atLeast = atLeast.max(conflict.beatenAt());
      }
      if (attempt == 1 && refused.present().isPresent()) {
        return refused.present();
      }
      Optional<Key> changed = view.changedByOthers(refused.outcome());
      boolean mayTakeTurn = changed.isPresent() && !askedForTurn;
      if (attempt > 1 && !mayTakeTurn && !pause(backoff.next())) {
        return Optional.empty();
      }
      if (changed.isPresent()) {
        askedForTurn = true;
        contended.add(changed.get(), took);
      }
      return Optional.of(views.current(view.keys()));
    }

    /** Backs off; returns false if the thread was interrupted. */
    private boolean pause(Duration duration) {
      try {
        host.sleep(duration);
        return true;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }
}
