package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;

/**
 * Handles the leader's messages at a voter (rules R3, R4, R6). {@link Replica} has already rejected
 * ballots below the promise. One cumulative message acknowledges all entries of a step.
 */
final class Follower {
  private final Local local;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Setbacks setbacks;

  /** Entries were accepted since the last acknowledgement. */
  private boolean acknowledgementDue;

  /** The highest ballot whose leader announced a commit index. */
  private Ballot told = Ballot.NONE;

  /** That leader's highest commit index. It can arrive before the entries that it covers. */
  private long toldDecided;

  Follower(Local local, Acceptor acceptor, Learner learner, Setbacks setbacks) {
    this.local = local;
    this.acceptor = acceptor;
    this.learner = learner;
    this.setbacks = setbacks;
  }

  void onLeader(int from, Message.FromLeader message) {
    switch (message) {
      case Message.Sync sync -> onSync(from, sync);
      case Message.Accept accept -> onAccept(from, accept);
      case Message.Commit(Ballot ballot, long leaderDecided) -> onCommit(ballot, leaderDecided);
      case Message.Heartbeat heartbeat -> onHeartbeat(from, heartbeat);
    }
  }

  /** Rule R3. */
  private void onSync(int from, Message.Sync sync) {
    if (learner.isBacklogged() || sync.decided() > learner.decided()) {
      want(from, sync.ballot(), sync.leaderDecided());
    } else if (sync.length() < learner.decided() || contradicts(sync)) {
      acceptor.serveDecided(from, sync.leaderDecided());
    } else if (acceptor.accepted().equals(sync.ballot())) {
      acceptor.extendTail(learner.decided(), sync.length(), sync.entries());
      take(sync.leaderDecided());
    } else {
      acceptor.replaceTail(sync.ballot(), learner.decided(), sync.length(), sync.entries());
      take(sync.leaderDecided());
    }
  }

  /** Rule R4. */
  private void onAccept(int from, Message.Accept accept) {
    LoggedEntry logged = accept.logged();
    boolean gap =
        !acceptor.matchesLeader(accept.ballot()) || logged.slot() > acceptor.matched() + 1;
    if (gap || learner.isBacklogged()) {
      want(from, accept.ballot(), accept.leaderDecided());
    } else if (contradicts(logged)) {
      acceptor.serveDecided(from, accept.leaderDecided());
    } else {
      if (logged.slot() > acceptor.log().base()) {
        acceptor.take(logged);
      }
      take(accept.leaderDecided());
    }
  }

  /** Rule R6: decides up to the leader's commit index, as far as the log matches that leader's. */
  private void onCommit(Ballot ballot, long leaderDecided) {
    learner.hear(leaderDecided);
    long known = mostTold(ballot, leaderDecided);
    if (acceptor.matchesLeader(ballot)) {
      learner.decideThrough(Math.min(known, acceptor.matched()));
    }
  }

  /**
   * The highest commit index from the leader of {@code ballot}. A later leader's index does not
   * count for this ballot, because their logs may differ.
   */
  private long mostTold(Ballot ballot, long leaderDecided) {
    int order = ballot.compareTo(told);
    if (order < 0) {
      return leaderDecided;
    }
    toldDecided = order > 0 ? leaderDecided : Math.max(toldDecided, leaderDecided);
    told = ballot;
    return toldDecided;
  }

  private void onHeartbeat(int from, Message.Heartbeat heartbeat) {
    learner.onHeldByAll(heartbeat.heldByAll());
    Ballot ballot = heartbeat.ballot();
    onCommit(ballot, heartbeat.leaderDecided());
    Message reply =
        new Message.HeartbeatReply(
            ballot,
            heartbeat.readSequence(),
            heartbeat.sentTick(),
            acceptor.durablyMatched(ballot),
            learner.decided(),
            learner.applied(),
            local.timing().heldMicros(),
            acceptor.matchesLeader(ballot) ? acceptor.matched() : Acceptor.UNMATCHED,
            setbacks.isReluctant());
    local.outbox().send(from, reply);
  }

  /** Sends the cumulative acknowledgement to {@code leader} at the end of a step. */
  void finish(int leader) {
    Ballot ballot = acceptor.accepted();
    boolean votes = local.membership().votes();
    if (votes && acknowledgementDue && leader == ballot.node() && acceptor.matchesLeader(ballot)) {
      Message accepted = new Message.Accepted(ballot, acceptor.matched(), learner.applied());
      local.outbox().sendAfter(local.groups().current(), leader, accepted);
    }
    acknowledgementDue = false;
  }

  /** Asks for missing entries, and decides those that are already here. */
  private void want(int from, Ballot ballot, long leaderDecided) {
    onCommit(ballot, leaderDecided);
    learner.want(from);
  }

  private void take(long leaderDecided) {
    acknowledgementDue = true;
    onCommit(acceptor.accepted(), leaderDecided);
  }

  /** Whether the sender's log conflicts with a decided entry, which means that it was deposed. */
  private boolean contradicts(Message.Sync sync) {
    long decided = learner.decided();
    return !sync.hashThrough(decided).equals(acceptor.log().hash(decided));
  }

  private boolean contradicts(LoggedEntry logged) {
    LogWindow log = acceptor.log();
    boolean comparable = logged.slot() >= log.base() && logged.slot() <= learner.decided();
    return comparable && !log.hash(logged.slot()).equals(logged.hash());
  }
}
