package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;

/** The current role of this replica, and all transitions between roles. */
final class Roles {
  private static final int NOBODY = Role.NOBODY;

  private final Local local;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Election election;
  private final Reads reads;
  private Role role = new Role.Following(NOBODY);

  /** The configuration that {@link #role} belongs to. */
  private long configuration;

  Roles(Local local, Acceptor acceptor, Learner learner, Election election, Reads reads) {
    this.local = local;
    this.acceptor = acceptor;
    this.learner = learner;
    this.election = election;
    this.reads = reads;
    this.configuration = local.configuration().number();
  }

  Role now() {
    return role;
  }

  /** Who leads, as far as is known here; 0 if nobody. */
  int leader() {
    return role.leader(local.self());
  }

  /** Whether the configuration that the role belongs to is still that of this replica. */
  boolean isCurrent() {
    return configuration == local.configuration().number();
  }

  void follow(int leader) {
    follow(leader, Observation.Reason.HIGHER_BALLOT);
  }

  /**
   * Becomes a follower of {@code leader}. If this replica was leading, it reports {@code reason}.
   */
  void follow(int leader, Observation.Reason reason) {
    int before = leader();
    Proposer closed = role.proposer();
    if (closed != null) {
      closed.close(leader);
    }
    if (role instanceof Role.Leading(Proposer proposer)) {
      local.outbox().observe(new Observation.SteppedDown(proposer.ballot(), reason));
    }
    if (!(role instanceof Role.Following(int known) && known == leader)) {
      role = new Role.Following(leader);
    }
    if (before != leader) {
      local.outbox().observe(new Observation.LeaderChanged(leader));
    }
  }

  // Time.

  void onLeaderTick(Proposer proposer) {
    learner.onHeldByAll(proposer.heldByAll());
    Observation.Reason reason = proposer.onTick();
    if (reason == Observation.Reason.DISK_STALLED) {
      proposer.transfer();
    }
    if (reason != null) {
      resignAndStepDown(proposer, reason);
    }
  }

  void resignAndStepDown(Proposer proposer, Observation.Reason reason) {
    proposer.resign();
    follow(NOBODY, reason);
    election.resetTimeout();
  }

  void onLeaseLooked(long tick) {
    if (role instanceof Role.Leading(Proposer proposer)) {
      proposer.onLeaseLooked(tick);
    }
  }

  // Loss and transfer of leadership.

  void onPeerLost(int member) {
    if (member == leader()) {
      follow(NOBODY);
      election.suspectLeader(learner.lag());
    }
  }

  /** Ignores a delayed message: the same node may have been elected again since. */
  void onResigned(Ballot ballot) {
    boolean news = ballot.compareTo(acceptor.promised()) >= 0 && election.isLatest(ballot);
    if (news && role instanceof Role.Following(int leader) && leader == ballot.node()) {
      follow(NOBODY);
      election.lostLeader(learner.lag());
    }
  }

  void onTransfer(Ballot ballot, long length) {
    boolean latest = acceptor.matchesLeader(ballot) && election.isLatest(ballot);
    boolean able = latest && acceptor.matched() >= length && !election.abstains();
    if (able && role instanceof Role.Following) {
      follow(NOBODY);
      campaign(ballot);
    }
  }

  // Phase 1 (rules R1 and R2).

  void startPreVote() {
    boolean stalled = local.groups().oldestAge() > local.timing().electionTicksMax();
    if (stalled || learner.isOutOfLog()) {
      election.resetTimeout();
      return;
    }
    follow(NOBODY);
    PreVote preVote = new PreVote(local, election.nextRound(acceptor.promised()));
    role = new Role.PreVoting(preVote);
    election.awaitGrants();
    preVote.start();
    campaignIfGranted(preVote);
  }

  void campaignIfGranted(PreVote preVote) {
    if (preVote.isGranted()) {
      campaign(Ballot.NONE);
    }
  }

  /** {@code predecessor} is the ballot that transferred leadership, or {@link Ballot#NONE}. */
  void campaign(Ballot predecessor) {
    long round = election.nextRound(acceptor.promised());
    Ballot ballot = new Ballot(configuration, round, local.self());
    Candidacy candidacy = new Candidacy(local, acceptor, learner, ballot, predecessor);
    role = new Role.Campaigning(candidacy);
    election.resetTimeout();
    local.outbox().observe(new Observation.Campaigned(ballot));
    candidacy.start();
  }

  /** A write has completed. */
  void onDurable() {
    switch (role) {
      case Role.Campaigning(Candidacy candidacy) -> {
        candidacy.advance();
        if (candidacy.isElected()) {
          Proposer proposer = new Proposer(local, acceptor, learner, reads, candidacy.ballot());
          lead(proposer);
          proposer.start(candidacy.promises());
        }
      }
      case Role.Starting(Proposer proposer, long group) -> {
        if (local.groups().isDurable(group)) {
          lead(proposer);
          proposer.startFirst();
        }
      }
      case Role.Leading(Proposer proposer) -> proposer.decide();
      case Role.Following _, Role.PreVoting _ -> {}
    }
  }

  private void lead(Proposer proposer) {
    role = new Role.Leading(proposer);
    local.outbox().observe(new Observation.Elected(proposer.ballot()));
    local.outbox().observe(new Observation.LeaderChanged(local.self()));
  }

  /** Rule R6: a proposer whose log conflicts with decided entries must stop proposing. */
  void abandonOwnTail() {
    if (role instanceof Role.Leading(Proposer proposer)) {
      resignAndStepDown(proposer, Observation.Reason.LOG_DIFFERS);
    } else if (role instanceof Role.Starting
        || (role instanceof Role.Campaigning(Candidacy candidacy) && candidacy.hasAdopted())) {
      follow(NOBODY, Observation.Reason.LOG_DIFFERS);
    }
  }

  /**
   * Ends the current role if its configuration's stop-sign is decided. The first leader of the next
   * configuration starts leading once that is durable on its disk. Queued requests stay if the
   * leader stays; otherwise they are redirected.
   */
  void endRoleIfReconfigured() {
    if (isCurrent()) {
      return;
    }
    Configuration next = local.configuration();
    boolean votes = local.membership().votes();
    configuration = next.number();
    local.outbox().observe(new Observation.ConfigurationChanged(next, votes));
    election.heardLeader(acceptor.promised(), learner.lag());
    Proposer before = role.proposer();
    if (role instanceof Role.Leading(Proposer proposer)) {
      proposer.announceStopSign(next);
    }
    if (votes && next.firstLeader() == local.self()) {
      Proposer first = new Proposer(local, acceptor, learner, reads, acceptor.promised());
      if (before != null) {
        first.inherit(before);
      }
      follow(NOBODY, Observation.Reason.RECONFIGURED);
      role = new Role.Starting(first, local.groups().current());
    } else {
      boolean known = next.firstLeader() != local.self();
      follow(known ? next.firstLeader() : NOBODY, Observation.Reason.RECONFIGURED);
    }
  }
}
