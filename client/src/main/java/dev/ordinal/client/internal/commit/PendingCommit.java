package dev.ordinal.client.internal.commit;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.internal.wire.EncodedTransaction;
import dev.ordinal.proto.store.v1.Evaluated;
import dev.ordinal.proto.store.v1.ReadReply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A transaction that awaits its outcome. Confined to the event loop once submitted. */
public final class PendingCommit {
  private static final int DOUBLINGS_MAX = 3;

  private final ByteString encoded;
  private final boolean usesSession;
  private final boolean restsOnPrevious;
  private final long number;
  private final long deadlineNanos;
  private final boolean rowsWanted;
  private final CompletableFuture<Outcome> future;
  private @Nullable ReadReply present;
  private Evaluated evaluated = Evaluated.getDefaultInstance();
  private long tag;
  private @Nullable Session session;
  private long sequence;
  private int copiesSent;
  private long lastCopy;
  private long sentNanos;
  private int overloads;
  private int copiesUnanswered;
  private boolean mayHaveHappened;
  private boolean done;
  private @Nullable String lastReason;

  /**
   * @param rowsWanted whether a refusal should return the current rows of the keys that it read
   * @param number the client's count of commit calls
   * @param future the caller's future; completing it from outside has no effect here
   */
  PendingCommit(
      EncodedTransaction transaction,
      boolean rowsWanted,
      long number,
      long deadlineNanos,
      CompletableFuture<Outcome> future) {
    this.encoded = transaction.bytes();
    this.usesSession = transaction.usesSession();
    this.restsOnPrevious = transaction.isAfterPrevious();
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

  /** The rows that came with a refusal, once the future is complete; null if none. */
  public @Nullable ReadReply present() {
    return present;
  }

  void evaluated(Evaluated path) {
    evaluated = path;
  }

  /** The path that a conditional transaction has taken, once the future is complete. */
  public Evaluated evaluated() {
    return evaluated;
  }

  public CompletableFuture<Outcome> future() {
    return future;
  }

  /** Whether it has its outcome, or its deadline has passed. */
  boolean isOver(long nowNanos) {
    return isDone() || nowNanos - deadlineNanos >= 0;
  }

  /** The time until its deadline. */
  long nanosLeft(long nowNanos) {
    return deadlineNanos - nowNanos;
  }

  /** Whether its outcome was delivered. */
  boolean isDone() {
    return done;
  }

  void end(Outcome outcome) {
    done = true;
    future.complete(outcome);
  }

  /** Its position in this client's order of submission. */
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
   * Whether it may take the next sequence of {@code in}. In mode AFTER_PREVIOUS it must directly
   * follow the transaction that was submitted before it.
   *
   * @param last the transaction with the last sequence; null if there is none
   */
  boolean mayEnter(Session in, @Nullable PendingCommit last) {
    return !restsOnPrevious
        || (last != null && in.equals(last.session) && last.number == number - 1);
  }

  /** Assigns the next sequence of {@code in}. Only {@link #leaveSession} undoes that. */
  void enter(Session in) {
    session = in;
    sequence = in.nextSequence();
  }

  /** Frees it to start again in another session. No copy may have entered the log. */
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
   * Records that another copy was sent.
   *
   * @param number the copy's position among all that its path has sent
   */
  void sent(long number, long nowNanos) {
    sentNanos = nowNanos;
    lastCopy = number;
    copiesSent++;
    copiesUnanswered++;
  }

  void overloaded() {
    overloads++;
  }

  /**
   * The time for its next unary call. That doubles with each overload, because the leader refuses
   * early if a call is too short for its queue.
   */
  Duration attemptTimeout(Duration usual) {
    return usual.multipliedBy(1L << Math.min(overloads, DOUBLINGS_MAX));
  }

  /** When its last copy was sent. */
  long sentNanos() {
    return sentNanos;
  }

  long lastCopy() {
    return lastCopy;
  }

  void answered(boolean mayHaveEnteredTheLog) {
    copiesUnanswered--;
    mayHaveHappened |= mayHaveEnteredTheLog;
  }

  /** Whether a copy is, or may yet be, in the log. */
  boolean mayHaveHappened() {
    return mayHaveHappened || copiesUnanswered > 0;
  }

  void reason(String value) {
    lastReason = value;
  }

  void reasonIfNone(String value) {
    lastReason = lastReason == null ? value : lastReason;
  }

  @Nullable String reason() {
    return lastReason;
  }
}
