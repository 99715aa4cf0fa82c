package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Handles leaders' messages at a learner or guest: it fetches decided entries and reports its
 * progress. It never promises, accepts or confirms, so it can safely follow the latest leader. It
 * ignores only a leader that is known to be deposed.
 */
final class NonVotingFollower {
  private final Local local;
  private final Learner learner;

  /** The highest ballot from which a leader's message has arrived. */
  private Ballot heard = Ballot.NONE;

  /** The nodes that have connected, members or not, newest last. */
  private final List<Integer> met = new ArrayList<>();

  /** The index of the peer that was last polled. */
  private int asked;

  NonVotingFollower(Local local, Learner learner) {
    this.local = local;
    this.learner = learner;
  }

  /** Whether {@code ballot} is not below one that was heard before. */
  boolean hears(Ballot ballot) {
    if (ballot.compareTo(heard) < 0) {
      return false;
    }
    heard = ballot;
    return true;
  }

  void onHeartbeat(int from, Message.Heartbeat heartbeat) {
    report(from, heartbeat);
    onCommit(from, heartbeat.leaderDecided());
  }

  void report(int from, Message.Heartbeat heartbeat) {
    Message report =
        new Message.Report(
            heartbeat.ballot(),
            local.membership().incarnation(),
            learner.decided(),
            learner.applied());
    local.outbox().send(from, report);
  }

  /** Asks for the missed stop-sign. A non-voter also reports which disk it has. */
  void onLaterConfiguration(int from, Message message) {
    if (message instanceof Message.Heartbeat heartbeat && !local.membership().votes()) {
      report(from, heartbeat);
    }
    learner.want(from);
  }

  void onCommit(int from, long leaderDecided) {
    learner.hear(leaderDecided);
    if (leaderDecided > learner.decided()) {
      learner.want(from);
    }
  }

  /** Records a new connection. A non-voter asks its first peer for decided entries at once. */
  void met(int node) {
    met.remove(Integer.valueOf(node));
    if (met.size() == Configuration.MEMBERS_MAX) {
      met.removeFirst();
    }
    met.add(node);
    if (met.size() == 1 && !local.membership().votes()) {
      learner.want(node);
    }
  }

  /** Without a leader, asks the known peers for decided entries, round-robin. */
  void pollNextPeer() {
    Set<Integer> others = new TreeSet<>(local.others());
    others.addAll(met);
    if (!others.isEmpty()) {
      asked = (asked + 1) % others.size();
      learner.want(List.copyOf(others).get(asked));
    }
  }
}
