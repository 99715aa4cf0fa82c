package dev.ordinal.client;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.store.v1.ReadReply;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A transaction between its commit call and its outcome. Belongs to the loop once submitted. */
final class PendingCommit {
  private final ByteString encoded;
  private final boolean usesSession;
  private final boolean restsOnPrevious;
  private final long number;
  private final long deadlineNanos;
  private final boolean rowsWanted;
  private final CompletableFuture<Outcome> future;
  private @Nullable ReadReply present;
  private long tag;
  private @Nullable Session session;
  private long sequence;
  private int copiesSent;
  private long lastCopy;
  private int copiesUnanswered;
  private boolean mayHaveHappened;
  private boolean done;
  private @Nullable String lastReason;

  /**
   * @param rowsWanted whether a refusal shall say what the keys hold that it read
   * @param number of the call, one more for each of this client
   * @param future the caller's, who may end it too: that changes nothing here
   */
  PendingCommit(
      Transaction transaction,
      boolean rowsWanted,
      long number,
      long deadlineNanos,
      CompletableFuture<Outcome> future) {
    this.encoded = transaction.encoded();
    this.usesSession = transaction.usesSession();
    this.restsOnPrevious = transaction.mode() == Mode.AFTER_PREVIOUS;
    this.rowsWanted = rowsWanted;
    this.number = number;
    this.deadlineNanos = deadlineNanos;
    this.future = future;
  }

  ByteString encoded() {
    return encoded;
  }

  boolean usesSession() {
    return usesSession;
  }

  boolean rowsWanted() {
    return rowsWanted;
  }

  void present(ReadReply rows) {
    present = rows;
  }

  /** What came with a refusal, once the future has ended; null: nothing. */
  @Nullable ReadReply present() {
    return present;
  }

  CompletableFuture<Outcome> future() {
    return future;
  }

  /** Whether it has its outcome, or its deadline has passed. */
  boolean isOver() {
    return isDone() || System.nanoTime() - deadlineNanos >= 0;
  }

  /** Whether its outcome was told. */
  boolean isDone() {
    return done;
  }

  void end(Outcome outcome) {
    done = true;
    future.complete(outcome);
  }

  /** Its number among all of this client: the order of submission. */
  long tag() {
    return tag;
  }

  void submittedAs(long value) {
    this.tag = value;
  }

  @Nullable Session session() {
    return session;
  }

  long sequence() {
    return sequence;
  }

  /**
   * Whether it may have the next place in {@code in}: if it rests on the one that was handed over
   * before it, only right behind that.
   *
   * @param last who has the last place; null: nobody so far
   */
  boolean mayEnter(Session in, @Nullable PendingCommit last) {
    return !restsOnPrevious
        || (last != null && in.equals(last.session) && last.number == number - 1);
  }

  /** Gives it a place in {@code in}, for good unless {@link #leaveSession} says otherwise. */
  void enter(Session in) {
    session = in;
    sequence = in.nextSequence();
  }

  /** No copy of it was ever taken in: it may start again in another session. */
  void leaveSession() {
    if (mayHaveHappened) {
      throw new IllegalStateException("a transaction that may have happened keeps its session");
    }
    session = null;
    sequence = 0;
  }

  boolean hasPlace() {
    return !usesSession || session != null;
  }

  int copiesSent() {
    return copiesSent;
  }

  /**
   * Another copy of it was sent.
   *
   * @param number of the copy among all on its way
   */
  void sent(long number) {
    lastCopy = number;
    copiesSent++;
    copiesUnanswered++;
  }

  long lastCopy() {
    return lastCopy;
  }

  void answered(boolean mayHaveEnteredTheLog) {
    copiesUnanswered--;
    mayHaveHappened |= mayHaveEnteredTheLog;
  }

  /** Whether some copy of it may be, or come, in the log. */
  boolean mayHaveHappened() {
    return mayHaveHappened || copiesUnanswered > 0;
  }

  void reason(String value) {
    lastReason = value;
  }

  @Nullable String reason() {
    return lastReason;
  }
}
