package dev.ordinal.consensus.core;

import java.util.ArrayDeque;
import java.util.List;

/**
 * The leader's side of ReadIndex, which serves linearizable reads without a log entry (Ongaro,
 * "Consensus: Bridging Theory and Practice", §6.4). The leader records its decided slot, then
 * confirms its leadership with a heartbeat round that <em>starts afterwards</em>. Round numbers are
 * never reused. One round confirms all earlier requests.
 */
final class ReadIndex {
  /**
   * A request from node {@code from}, possibly this one, received when {@code slot} was decided.
   */
  record Question(int from, Nonce nonce, long slot, long round) {}

  /** A generous limit: each replica has one request in flight, plus its retries. */
  private static final int QUESTIONS_MAX = 4_096;

  /** For a local read: this state machine is the leader's, so no other is ahead of it. */
  private static final long NOBODY_IS_AHEAD = 0;

  private final Local local;
  private final Reads own;
  private final ArrayDeque<Question> waiting = new ArrayDeque<>();

  /** The number of the newest heartbeat round. */
  private long startedRound;

  /** When that round began. */
  private long startedTick;

  /** The newest round that a quorum has echoed. */
  private long confirmedRound;

  /** {@code own} are the reads that wait at this very replica. */
  ReadIndex(Local local, Reads own) {
    this.local = local;
    this.own = own;
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  long startedRound() {
    return startedRound;
  }

  /**
   * Queues a request with read index {@code slot} for the next round. If the queue is full, the
   * request is dropped and the sender retries.
   */
  void ask(int from, Nonce nonce, long slot) {
    if (waiting.size() < QUESTIONS_MAX) {
      waiting.addLast(new Question(from, nonce, slot, startedRound + 1));
    }
  }

  /**
   * Whether a request needs a new round. One round is in flight at a time; if it is not confirmed,
   * a new one starts with each tick.
   */
  boolean isRoundDue(long now) {
    boolean wanted = !waiting.isEmpty() && waiting.getLast().round() > startedRound;
    return wanted && (confirmedRound == startedRound || now > startedTick);
  }

  long startRound(long now) {
    startedTick = now;
    return ++startedRound;
  }

  /** A quorum has echoed {@code round}. */
  void confirm(long round) {
    confirmedRound = Math.max(confirmedRound, round);
  }

  /** A valid lease counts as a round that is confirmed at once. */
  void confirmByLease() {
    startedRound++;
    confirm(startedRound);
  }

  /** Answers the confirmed requests. {@code barrier}, the leader's first entry, must be applied. */
  void release(long barrier) {
    while (!waiting.isEmpty() && waiting.getFirst().round() <= confirmedRound) {
      Question question = waiting.removeFirst();
      long slot = Math.max(question.slot(), barrier);
      if (question.from() == local.self()) {
        own.onAnswer(question.nonce(), slot, NOBODY_IS_AHEAD);
      } else {
        local.outbox().sendReadAnswer(question.from(), question.nonce(), slot);
      }
    }
  }

  /** Removes and returns the unanswered requests, for this replica's next ballot. */
  List<Question> drain() {
    List<Question> left = List.copyOf(waiting);
    waiting.clear();
    return left;
  }
}
