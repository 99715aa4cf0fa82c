package dev.ordinal.server.read;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.proto.store.v1.LeaderHint;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.replica.AppliedPosition;
import dev.ordinal.server.replica.ReadIndexCallback;
import dev.ordinal.server.replica.StoreReplica;
import dev.ordinal.server.replica.Watermark;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Finds the order ID that a read must see, and waits until this replica has applied it. */
public final class ReadCoordinator {

  /** The upper limit for the requested staleness. */
  private static final Duration AGE_MAX = Duration.ofDays(1);

  private final StoreReplica replica;
  private final AppliedPosition progress;
  private final LeaderHints leaders;
  private final ScheduledExecutorService timer;
  private final long history;

  public ReadCoordinator(
      StoreReplica replica, LeaderHints leaders, ScheduledExecutorService timer) {
    this.replica = replica;
    this.progress = replica.progress();
    this.leaders = leaders;
    this.timer = timer;
    this.history = replica.journal().head().history();
  }

  /**
   * Waits until a snapshot with {@code consistency} can be read here.
   *
   * @param wantedHistory the history that the client's order IDs belong to; 0 accepts any
   * @throws RequestFailure if the request is invalid
   */
  public void read(
      ReadConsistency consistency,
      long wantedHistory,
      ReadDeadline deadline,
      ReadCallback callback) {
    OptionalLong known = tryRead(consistency, wantedHistory);
    if (known.isPresent()) {
      callback.ready().accept(known.getAsLong());
      return;
    }
    switch (consistency) {
      case ReadConsistency.At(long order) -> await(order, deadline, callback);
      case ReadConsistency.Bounded bound -> bounded(bound, deadline, callback);
      case ReadConsistency.Linearizable() -> requestReadIndex(0, deadline, callback);
      case ReadConsistency.Latest() ->
          throw new IllegalStateException("the latest state never waits");
    }
  }

  /** The same without waiting: returns the order ID to read at, or empty if it would wait. */
  public OptionalLong tryRead(ReadConsistency consistency, long wantedHistory) {
    requireHistory(wantedHistory);
    return switch (consistency) {
      case ReadConsistency.At(long order) -> applied(order);
      case ReadConsistency.Linearizable() -> OptionalLong.empty();
      case ReadConsistency.Bounded bound -> ifFresh(bound);
      case ReadConsistency.Latest() -> OptionalLong.of(progress.order());
    };
  }

  private OptionalLong applied(long order) {
    if (order < 0) {
      throw Errors.of(
          ErrorReason.ORDER_ID_OUT_OF_RANGE,
          "an order ID is from 0 to 2^63 - 1, was " + Long.toUnsignedString(order));
    }
    return order <= progress.order() ? OptionalLong.of(order) : OptionalLong.empty();
  }

  /** Throws unless {@code wanted} is 0 or the store's history. */
  private void requireHistory(long wanted) {
    if (wanted != 0 && wanted != history) {
      throw Errors.notRetained(
          ("the request is for history %016x, but this store has history %016x: it was restored"
                  + " from a backup, recovered or replaced; read the state again")
              .formatted(wanted, history),
          Errors.retained(0, progress.order(), history));
    }
  }

  /** Serves a read with bounded staleness from a recent read index, or else requests a new one. */
  private void bounded(
      ReadConsistency.Bounded bound, ReadDeadline deadline, ReadCallback callback) {
    RequestAnswer.@Nullable ReadableAt readIndex = freshReadIndex(bound);
    if (readIndex == null) {
      requestReadIndex(missingMax(bound), deadline, callback);
    } else {
      awaitApplied(readIndex, missingMax(bound), callback, deadline);
    }
  }

  private OptionalLong ifFresh(ReadConsistency.Bounded bound) {
    RequestAnswer.@Nullable ReadableAt readIndex = freshReadIndex(bound);
    return readIndex != null && isSeen(readIndex, missingMax(bound))
        ? OptionalLong.of(progress.order())
        : OptionalLong.empty();
  }

  /**
   * A read index that is recent enough, preferably one that is applied; null if there is none. It
   * is renewed at half its age, so that a series of reads neither waits nor notices a short
   * election.
   */
  private RequestAnswer.@Nullable ReadableAt freshReadIndex(ReadConsistency.Bounded bound) {
    Duration ageMax = Duration.ofMillis(atMost(bound.ageMillisMax(), AGE_MAX.toMillis()));
    long missingMax = missingMax(bound);
    RequestAnswer.@Nullable ReadableAt readIndex =
        replica.freshness().within(ageMax, each -> isSeen(each, missingMax));
    if (readIndex != null && replica.freshness().within(ageMax.dividedBy(2), _ -> true) == null) {
      replica.refresh(ageMax);
    }
    return readIndex;
  }

  private static long missingMax(ReadConsistency.Bounded bound) {
    return atMost(bound.missingMax(), Long.MAX_VALUE);
  }

  private static long atMost(long unsigned, long most) {
    return unsigned < 0 ? most : Math.min(unsigned, most);
  }

  /**
   * The read index protocol: the leader confirms a slot, and this replica waits until it has
   * applied that slot.
   */
  private void requestReadIndex(long missingMax, ReadDeadline deadline, ReadCallback callback) {

    replica.read(
        new ReadIndexCallback() {
          @Override
          public void confirmed(RequestAnswer.ReadableAt readable) {
            awaitApplied(readable, missingMax, callback, deadline);
          }

          @Override
          public void refused(RequestAnswer verdict) {
            callback.failed().accept(Errors.of(verdict, Origin.NONE, leaders));
          }
        },
        deadline.left());
  }

  private void awaitApplied(
      RequestAnswer.ReadableAt readable,
      long missingMax,
      ReadCallback callback,
      ReadDeadline deadline) {
    if (isSeen(readable, missingMax)) {
      callback.ready().accept(progress.order());
    } else {
      awaitSeen(readable, missingMax, callback).begin(deadline);
    }
  }

  private boolean isSeen(RequestAnswer.ReadableAt readable, long missingMax) {
    return readable.isSeenBy(progress.slots().value(), progress.order(), missingMax);
  }

  private Wait awaitSeen(
      RequestAnswer.ReadableAt readable, long missingMax, ReadCallback callback) {
    long wanted = readable.reached() - missingMax;
    return new Wait(
        missingMax == 0 ? progress.slots() : progress.orders(),
        missingMax == 0 ? readable.slot() : wanted,
        () -> callback.ready().accept(progress.order()),
        () -> callback.failed().accept(Errors.lag(wanted, progress.order(), leader())));
  }

  /**
   * Waits for an order ID that is not applied here. Either this replica lags, or the order ID does
   * not exist. A read index tells which: it includes every order ID that the client can know.
   */
  private void await(long order, ReadDeadline deadline, ReadCallback callback) {

    Wait wait =
        new Wait(
            progress.orders(),
            order,
            () -> callback.ready().accept(order),
            () -> callback.failed().accept(Errors.lag(order, progress.order(), leader())));
    wait.begin(deadline);
    replica.read(
        new ReadIndexCallback() {
          @Override
          public void confirmed(RequestAnswer.ReadableAt readable) {
            new Wait(progress.slots(), readable.slot(), this::checkHead, () -> {}).begin(deadline);
          }

          private void checkHead() {
            Head head = replica.journal().head();
            if (head.order().order() < order && wait.end()) {
              callback.failed().accept(Errors.beyondHead(order, head));
            }
          }

          // Without a read index, this replica can only keep waiting.
          @Override
          public void refused(RequestAnswer verdict) {}
        },
        deadline.left());
  }

  private LeaderHint leader() {
    return leaders.hint(replica.consensus().leader());
  }

  /**
   * Waits for a watermark. It ends once: on success, at the deadline, on cancellation, or by {@link
   * #end}.
   */
  private final class Wait {
    private final Watermark reached;
    private final long wanted;
    private final Runnable late;
    private final Runnable onReached;
    private final AtomicBoolean ended = new AtomicBoolean();
    private @Nullable Future<?> timeOut;

    Wait(Watermark reached, long wanted, Runnable found, Runnable late) {
      this.reached = reached;
      this.wanted = wanted;
      this.late = late;
      this.onReached =
          () -> {
            if (end()) {
              found.run();
            }
          };
    }

    /** Another thread may end the wait during this method, so it cleans up afterwards. */
    void begin(ReadDeadline deadline) {
      timeOut = timer.schedule(this::timeOut, deadline.left().toNanos(), TimeUnit.NANOSECONDS);
      reached.whenReached(wanted, onReached);
      deadline.onCancel().accept(this::timeOut);
      if (ended.get()) {
        forget();
      }
    }

    private void timeOut() {
      if (end()) {
        late.run();
      }
    }

    /** Ends the wait. Returns false if it had ended already. */
    boolean end() {
      if (!ended.compareAndSet(false, true)) {
        return false;
      }
      forget();
      return true;
    }

    private void forget() {
      reached.forget(wanted, onReached);
      if (timeOut != null) {
        timeOut.cancel(false);
      }
    }
  }
}
