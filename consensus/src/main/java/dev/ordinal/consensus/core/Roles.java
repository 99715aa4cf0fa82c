package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;

/**
 * The current role of this replica, and all transitions between roles. A replica starts as a
 * follower without a leader. {@code consensus/transcripts} shows the transitions at work.
 *
 * <pre>
 * from         to           when
 * Following    PreVoting    its election timer is due, and it has written and applied everything
 *              Campaigning  its leader sends Transfer, and it has that leader's whole log
 * PreVoting    Campaigning  an electing quorum has granted the pre-vote
 * Campaigning  Leading      an electing quorum has promised, and the adopted tail is durable
 *              PreVoting    its timer is due while it still lacks decided entries
 *              Following    a voter rejects its ballot, or a decided entry conflicts
 *                           with the tail that it has adopted
 * Starting     Leading      the new configuration is durable here
 *              Following    a decided entry conflicts with its tail
 * Leading      Following    it steps down, for an {@link Observation.Reason}
 * any role     Following    it promises or hears a higher ballot, or hears a current leader;
 *                           or a stop-sign is decided that names another first leader
 *              Starting     a stop-sign is decided that names it as the first leader
 * </pre>
 */
final class Roles {
  private static final int NOBODY = Role.NOBODY;

  private final Local local;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Election election;
  private final Reads reads;
  private final Setbacks setbacks;
  private Role role = new Role.Following(NOBODY);

  /** The configuration that {@link #role} belongs to. */
  private long configuration;

  Roles(Local local, Acceptor acceptor, Learner learner, Election election, Reads reads) {
    this.local = local;
    this.acceptor = acceptor;
    this.learner = learner;
    this.election = election;
    this.reads = reads;
    this.setbacks = new Setbacks(local);
    if (acceptor.promised().node() == local.self()) {
      setbacks.note(); // It stopped as a leader or candidate, and may do so again and again.
    }
    this.configuration = local.configuration().number();
  }

  Role now() {
    return role;
  }

  Setbacks setbacks() {
    return setbacks;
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
    // A shorter campaign has merely lost a race with another candidate.
    if (role instanceof Role.Campaigning(Candidacy candidacy)
        && candidacy.ageTicks() >= local.timing().electionTicksMin()) {
      setbacks.note();
    }
    if (!(role instanceof Role.Following(int known) && known == leader)) {
      role = new Role.Following(leader);
    }
    if (before != leader) {
      local.outbox().observe(new Observation.LeaderChanged(leader));
    }
  }

  // Time.

  void onTick() {
    switch (role) {
      case Role.Leading(Proposer proposer) -> onLeaderTick(proposer);
      case Role.PreVoting(PreVote preVote) -> {
        preVote.onTick();
        campaignIfGranted(preVote);
      }
      case Role.Campaigning(Candidacy candidacy)
          when !(candidacy.isFetching() && election.isDue() && local.groups().isAllDurable()) ->
          candidacy.onTick();
      case Role.Following _, Role.Campaigning _ -> {
        if (election.isDue()) {
          startPreVote();
        }
      }
      // It waits only for its own disk. If that hangs, the others elect a leader.
      case Role.Starting _ -> {}
    }
  }

  private void onLeaderTick(Proposer proposer) {
    learner.onHeldByAll(proposer.heldByAll());
    Observation.Reason reason = proposer.onTick();
    if (reason == null) {
      return;
    }
    if (reason == Observation.Reason.DISK_STALLED) {
      proposer.transfer();
    }
    if (reason == Observation.Reason.NO_PROGRESS || !proposer.isEstablished()) {
      setbacks.noteStall();
    } else {
      setbacks.note();
    }
    resignAndStepDown(proposer, reason);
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
    } else if (member == acceptor.promised().node()) {
      election.suspectCandidate();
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

  /**
   * A replica first finishes writing and applying, as it would have to before it could serve. So
   * one whose disk or state machine hangs never disturbs the others.
   */
  private void startPreVote() {
    follow(NOBODY);
    boolean isIdle = local.groups().isAllDurable() && learner.applied() == learner.decided();
    if (isIdle && !learner.isOutOfLog()) {
      PreVote preVote = new PreVote(local, acceptor, election, setbacks.yieldTicks());
      role = new Role.PreVoting(preVote);
      preVote.start();
      campaignIfGranted(preVote);
    }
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
    election.awaitCandidate();
    local.outbox().observe(new Observation.Campaigned(ballot));
    candidacy.start();
  }

  /** A write has completed. */
  void onDurable() {
    election.renewPatience();
    switch (role) {
      case Role.Campaigning(Candidacy candidacy) -> {
        candidacy.advance();
        if (candidacy.isElected()) {
          Proposer proposer = newProposer(candidacy.ageTicks());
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

  /** For the promised ballot. {@code paceTicks} is the first estimate of the group's pace. */
  private Proposer newProposer(long paceTicks) {
    Watchdog watchdog = new Watchdog(local, learner, paceTicks, setbacks.patienceFactor());
    return new Proposer(local, acceptor, learner, reads, watchdog);
  }

  private void lead(Proposer proposer) {
    role = new Role.Leading(proposer);
    election.endCampaigns();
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
      Proposer first =
          newProposer(before == null ? local.groups().lastWriteTicks() : before.paceTicks());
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
