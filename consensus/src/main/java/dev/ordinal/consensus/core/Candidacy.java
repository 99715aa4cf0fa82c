package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Paxos phase 1 for one ballot (rule R2). The candidate collects promises from an electing quorum,
 * learns every entry that one of them knows to be decided, adopts the tail with the greatest
 * (accepted ballot, length), and makes it durable. Its log then contains everything that a lower
 * ballot may have decided (I7).
 *
 * <p>It waits for promises however long they take. A new ballot would only make the voters write
 * again, and if the candidate is at fault, they replace it.
 */
final class Candidacy {
  private static final long NOT_ADOPTED = 0;

  private final Local local;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Configuration configuration;
  private final Ballot ballot;
  private final Ballot predecessor;
  private final Map<Integer, Message.Promise> promises = new TreeMap<>();
  private final Retry retry;
  private final long startTick;

  /** The write group that holds the adopted tail. The election ends when that is durable. */
  private long adoptedGroup = NOT_ADOPTED;

  /** {@code predecessor} is the ballot that transferred leadership, or {@link Ballot#NONE}. */
  Candidacy(Local local, Acceptor acceptor, Learner learner, Ballot ballot, Ballot predecessor) {
    this.local = local;
    this.acceptor = acceptor;
    this.learner = learner;
    this.configuration = local.configuration();
    this.ballot = ballot;
    this.predecessor = predecessor;
    this.retry = new Retry(local);
    this.startTick = local.ticks().now();
  }

  Ballot ballot() {
    return ballot;
  }

  /** The promises of the other members. */
  Map<Integer, Message.Promise> promises() {
    return promises;
  }

  /** How long this campaign has run. */
  long ageTicks() {
    return local.ticks().now() - startTick;
  }

  /**
   * The candidate writes its own promise while the others write theirs. After a crash it may
   * campaign in the same ballot again. That is safe, because it proposes nothing in a ballot before
   * that ballot is on its disk.
   */
  void start() {
    acceptor.promise(ballot);
    retry.begin();
    askOthers();
  }

  /** Resends Prepare to the members that have not answered. */
  void onTick() {
    if (retry.isDue()) {
      retry.repeat();
      askOthers();
      advance();
    }
  }

  /** Returns whether the promise counts. */
  boolean onPromise(int from, Message.Promise promise) {
    boolean counts = promise.ballot().equals(ballot) && !hasAdopted();
    if (counts) {
      promises.put(from, promise);
      advance();
    }
    return counts;
  }

  /** Whether it has its promises, and waits for decided entries from one of these voters. */
  boolean isFetching() {
    return !hasAdopted() && hasQuorum();
  }

  /** Makes progress after a promise, a completed write or newly decided entries. */
  void advance() {
    if (hasAdopted() || !hasQuorum()) {
      return;
    }
    int best = local.self();
    long decidedMax = learner.decided();
    for (Map.Entry<Integer, Message.Promise> entry : promises.entrySet()) {
      if (entry.getValue().decided() > decidedMax) {
        best = entry.getKey();
        decidedMax = entry.getValue().decided();
      }
    }
    if (best != local.self()) {
      learner.want(best);
    } else {
      adopt();
    }
  }

  /** The adopted tail is durable: phase 1 is over. */
  boolean isElected() {
    return hasAdopted() && local.groups().isDurable(adoptedGroup);
  }

  boolean hasAdopted() {
    return adoptedGroup != NOT_ADOPTED;
  }

  private boolean hasQuorum() {
    TreeSet<Integer> members = new TreeSet<>(promises.keySet());
    if (acceptor.durable().promised().equals(ballot)) {
      members.add(local.self());
    }
    return configuration.quorums().elects(members);
  }

  private void adopt() {
    Ballot accepted = acceptor.accepted();
    long length = acceptor.log().length();
    List<LoggedEntry> tail = acceptor.log().entries(learner.decided() + 1, length);
    for (Message.Promise promise : promises.values()) {
      int higher = promise.accepted().compareTo(accepted);
      if (higher > 0 || (higher == 0 && promise.length() > length)) {
        accepted = promise.accepted();
        length = promise.length();
        tail = promise.tail();
      }
    }
    acceptor.replaceTail(ballot, learner.decided(), Math.max(length, learner.decided()), tail);
    adoptedGroup = local.groups().current();
  }

  private void askOthers() {
    Message prepare = new Message.Prepare(ballot, learner.decided(), predecessor);
    for (int member : local.others()) {
      if (!promises.containsKey(member)) {
        local.outbox().send(member, prepare);
      }
    }
  }
}
