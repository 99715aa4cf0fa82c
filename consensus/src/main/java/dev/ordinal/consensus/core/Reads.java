package dev.ordinal.consensus.core;

import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * The requesting side of ReadIndex, on a replica in any role: reads wait here for a read index from
 * the leader. One request covers all waiting reads. Without an answer it is retried with a new
 * nonce. An answer, however late, releases exactly the reads that began before its request was
 * sent.
 */
final class Reads {
  /**
   * @param question the number of the first request sent after the read began
   */
  private record Waiting(long ticket, long question, long deadline) {}

  private final Local local;
  private final long boot;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** The number of requests sent. */
  private long asked;

  /** The leader that got the last request. */
  private int askedNode = Role.NOBODY;

  private final Retry retry;

  /**
   * @param boot how often this disk was started
   */
  Reads(Local local, long boot) {
    this.local = local;
    this.boot = boot;
    this.retry = new Retry(local);
  }

  boolean isEmpty() {
    return waiting.isEmpty();
  }

  void onRequested(Event.ReadRequested read) {
    if (waiting.size() >= local.settings().queue().countMax()) {
      local.outbox().answer(read.ticket(), new RequestAnswer.Overloaded(waiting.size()));
    } else {
      waiting.addLast(new Waiting(read.ticket(), asked + 1, read.deadline()));
    }
  }

  /**
   * Fails the reads whose deadline has passed. The answer names {@code leader}, or 0 if unknown.
   */
  void onDeadlines(long now, int leader) {
    for (Iterator<Waiting> reads = waiting.iterator(); reads.hasNext(); ) {
      Waiting read = reads.next();
      if (read.deadline() <= now) {
        reads.remove();
        local.outbox().answer(read.ticket(), new RequestAnswer.Unconfirmed(leader));
      }
    }
  }

  /** At the end of a step, sends a request to the leader, possibly this replica, if one is due. */
  void ask(Role role) {
    int leader = role.leader(local.self());
    if (leader == Role.NOBODY) {
      askedNode = Role.NOBODY;
    } else if (isQuestionDue(leader)) {
      if (leader == askedNode && waiting.getFirst().question() <= asked && retry.isDue()) {
        retry.repeat();
      } else {
        retry.begin();
      }
      asked++;
      askedNode = leader;
      Nonce nonce = new Nonce(local.membership().incarnation(), boot, asked);
      if (role instanceof Role.Leading(Proposer proposer)) {
        proposer.onReadQuestion(leader, nonce);
      } else {
        local.outbox().send(leader, new Message.ReadQuestion(nonce));
      }
    }
  }

  /** A remote leader gets one request at a time. A local leader batches them by rounds. */
  private boolean isQuestionDue(int leader) {
    if (waiting.isEmpty()) {
      return false;
    }
    boolean unasked = waiting.getLast().question() > asked;
    boolean underWay = waiting.getFirst().question() <= asked && leader != local.self();
    return leader != askedNode || retry.isDue() || (unasked && !underWay);
  }

  /** See {@link Message.ReadAnswer} for the parameters. */
  void onAnswer(Nonce nonce, long slot, long reached) {
    if (nonce.boot() != boot || !nonce.incarnation().equals(local.membership().incarnation())) {
      return;
    }
    while (!waiting.isEmpty() && waiting.getFirst().question() <= nonce.count()) {
      long ticket = waiting.removeFirst().ticket();
      local.outbox().answer(ticket, new RequestAnswer.ReadableAt(slot, reached));
    }
  }
}
