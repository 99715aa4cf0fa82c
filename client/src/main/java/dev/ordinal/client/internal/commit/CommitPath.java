package dev.ordinal.client.internal.commit;

import dev.ordinal.client.Outcome;
import dev.ordinal.client.internal.call.CommitAnswer;
import java.time.Duration;
import java.util.List;

/** A connection that carries transactions to one replica. Confined to the event loop. */
interface CommitPath {
  String address();

  /** Connects. The path may report its end during this call, so register it first. */
  void start();

  /** How many transactions may be sent now; 0 for none, then {@link Events#onCapacity} follows. */
  int capacity();

  /** The number of transactions in flight. */
  int inFlight();

  /** Sends them, at most {@link #capacity} of them; each is answered once. */
  void send(List<PendingCommit> batch);

  /** Whether an answer or the connection has been pending for longer than {@code timeout}. */
  boolean isStalled(Duration timeout, long nowNanos);

  /** Closes the path. Transactions in flight are answered as lost, and no events follow. */
  void abandon(String reason);

  /** The events of a path, called on the event loop. */
  interface Events {
    void onAnswer(CommitPath path, PendingCommit commit, CommitAnswer answer);

    /** The common case: the store returned an outcome. */
    void onOutcome(PendingCommit commit, Outcome outcome);

    /** All answers of one reply have been delivered. */
    void onAnswersEnd();

    /** The next answers belong to this history. */
    void onHistory(long history);

    void onCapacity();

    /** The path is closed. Its transactions in flight have been answered as lost. */
    void onEnd(CommitPath path);
  }
}
