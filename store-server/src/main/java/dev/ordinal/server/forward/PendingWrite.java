package dev.ordinal.server.forward;

import dev.ordinal.common.Backoff;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.ForwardingErrors;
import dev.ordinal.server.error.RequestFailure;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's write on the replica that took it. Thread-safe.
 *
 * <p>Invariant: an attempt begins only in the state {@code WAITING}, and the write returns to that
 * state only if the attempt surely had no effect. So it is never applied twice.
 */
final class PendingWrite {
  private static final Backoff AFTER_OVERLOAD =
      new Backoff(Duration.ofMillis(20), Duration.ofMillis(500));

  /** With less time left, an overloaded leader may not give the outcome in time. */
  private static final long RESERVE_NANOS = Duration.ofSeconds(1).toNanos();

  /** A write is light if it is small, and its connection has only a few pending. */
  private static final int LIGHT_BYTES_MAX = 4 << 10;

  private static final int LIGHT_MAX = 4;

  private final @Nullable AuthorizedCall author;
  private final Payload command;
  private final boolean isTransaction;
  private final boolean isRenewal;
  private final List<Long> renewed;
  private final Waiter waiter;
  private final long reserveNanos;
  private final WriteCallback callback;

  private volatile boolean isLight;
  private State state = State.WAITING;
  private @Nullable RequestFailure lastFailure;
  private int overloads;
  private long notBeforeNanos = System.nanoTime();
  private Runnable onEnd = () -> {};

  private enum State {
    WAITING,
    SENT,
    ANSWERED
  }

  PendingWrite(
      @Nullable AuthorizedCall author, Command command, Waiter waiter, WriteCallback callback) {
    this.author = author;
    this.command = Payload.wrap(CommandEncoder.encode(command));
    this.isTransaction = command instanceof Command.Submit;
    this.isRenewal = command instanceof Command.KeepAlive;
    this.renewed = command instanceof Command.KeepAlive renewal ? renewal.leases() : List.of();
    this.waiter = waiter;
    this.reserveNanos = Math.min(RESERVE_NANOS, (waiter.deadlineNanos() - notBeforeNanos) / 2);
    this.callback = callback;
  }

  @Nullable AuthorizedCall author() {
    return author;
  }

  Payload command() {
    return command;
  }

  boolean isTransaction() {
    return isTransaction;
  }

  /** A renewal of leases is idempotent, so even an undetermined one is sent again. */
  boolean isRenewal() {
    return isRenewal;
  }

  /** The leases that it renews. */
  List<Long> renewed() {
    return renewed;
  }

  Waiter waiter() {
    return waiter;
  }

  /**
   * Whether it goes before the writes of busy connections, and may exceed their limits a little.
   */
  boolean isLight() {
    return isLight;
  }

  /** Call it before the write is routed. */
  void countAs(int pendingOfSender) {
    isLight = command.length() <= LIGHT_BYTES_MAX && (isRenewal || pendingOfSender <= LIGHT_MAX);
  }

  WriteCallback callback() {
    return callback;
  }

  boolean isOverdue(long nowNanos) {
    return nowNanos - waiter.deadlineNanos() >= 0;
  }

  /** Begins an attempt. Returns false if the write was answered, and must not be sent. */
  synchronized boolean begin() {
    if (state != State.WAITING) {
      return false;
    }
    state = State.SENT;
    return true;
  }

  /** Records that the attempt had no effect. Returns false if the write was answered. */
  synchronized boolean notAccepted(RequestFailure why) {
    if (state == State.ANSWERED) {
      return false;
    }
    state = State.WAITING;
    lastFailure = why;
    if (why.reason() == ErrorReason.OVERLOADED) {
      notBeforeNanos = System.nanoTime() + AFTER_OVERLOAD.delay(++overloads).toNanos();
    }
    return true;
  }

  /**
   * Whether it pauses after an overload, which near its deadline is for good. Without a leader it
   * does not, so failover stays fast.
   */
  synchronized boolean isBackingOff(long nowNanos) {
    boolean isTooLate =
        !isRenewal
            && lastFailure != null
            && lastFailure.reason() == ErrorReason.OVERLOADED
            && waiter.deadlineNanos() - nowNanos < reserveNanos;
    return isTooLate || nowNanos - notBeforeNanos < 0;
  }

  /** Whether no attempt is under way, and nobody would get the result of another. */
  synchronized boolean isUnwanted() {
    return state == State.WAITING && waiter.isGone().getAsBoolean();
  }

  synchronized boolean isAnswered() {
    return state == State.ANSWERED;
  }

  /** Runs {@code cleanUp} when the write is answered, or now if it was. */
  synchronized void onEnd(Runnable cleanUp) {
    if (state == State.ANSWERED) {
      cleanUp.run();
    } else {
      onEnd = cleanUp;
    }
  }

  /** Returns true once: that caller answers the client. */
  synchronized boolean end() {
    if (state == State.ANSWERED) {
      return false;
    }
    state = State.ANSWERED;
    onEnd.run();
    return true;
  }

  /** Ends the write without a result. Returns what to tell the client; null if it was answered. */
  synchronized @Nullable RequestFailure abandon() {
    boolean wasSent = state == State.SENT;
    if (!end()) {
      return null;
    }
    if (wasSent) {
      return ForwardingErrors.undetermined("no result came in time");
    }
    return lastFailure != null
        ? lastFailure
        : ForwardingErrors.noLeader("this replica reached no leader in time");
  }
}
