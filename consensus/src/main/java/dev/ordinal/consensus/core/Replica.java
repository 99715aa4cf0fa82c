package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * One replica of Multi-Paxos as a deterministic state machine: events go in, actions come out.
 * Equal initial states and equal events give equal actions. Not thread-safe.
 */
public final class Replica {
  /*
   * This class only routes events. Acceptor owns the ballots and the log, Learner the decided and
   * applied slots, Election the election timer, and GroupCommit the pending writes. PreVote,
   * Candidacy and Proposer exist only in their roles, so a follower has no stale votes or queues.
   *
   * A step handles its events one by one, and then finishes once: a leader logs its queue, a
   * follower sends one cumulative acknowledgement, and all changes form one write. Batching and
   * group commit need nothing more.
   *
   * When an event decides a stop-sign, the Acceptor enters the next configuration.
   * endRoleIfReconfigured then ends the role that this replica had in the previous one.
   */
  private static final int NOBODY = Role.NOBODY;

  private final Local local;
  private final Membership membership;
  private final Outbox outbox;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Follower follower;
  private final NonVotingFollower nonVoter;
  private final Election election;
  private final Reads reads;
  private final Roles roles;
  private final Catchup catchup;

  /**
   * Starts or restarts a replica from its persistent state. It never resumes a leadership, because
   * it could then propose a second value for a slot in the same ballot (rule R9).
   *
   * @param self the number of this node
   * @param incarnation the ID of its disk; it has no vote if the configuration lists another one
   * @param boot how often that disk was started, this time included
   * @param recovered what the disk holds, the configuration included
   * @param random randomises election timeouts; the only source of randomness
   */
  public Replica(
      int self,
      Incarnation incarnation,
      long boot,
      Settings settings,
      RecoveredState recovered,
      RandomGenerator random) {
    Ticks ticks = new Ticks();
    outbox = new Outbox();
    GroupCommit groups = new GroupCommit(outbox, ticks, recovered.writeGroup());
    membership = new Membership(self, incarnation, recovered.range());
    local = new Local(self, membership, settings, ticks, outbox, groups);
    LogCompaction compaction = new LogCompaction(settings, recovered);
    acceptor = new Acceptor(local, compaction, recovered);
    learner = new Learner(local, acceptor, compaction, recovered.decided());
    nonVoter = new NonVotingFollower(local, learner);
    election = new Election(local, random);
    reads = new Reads(local, boot);
    roles = new Roles(local, acceptor, learner, election, reads);
    follower = new Follower(local, acceptor, learner, roles.setbacks());
    catchup = new Catchup(acceptor, learner, election, roles);
  }

  /**
   * Handles {@code events} in order and returns the actions to run, in order. A step starts at most
   * one write. If it throws {@link InvariantViolation}, the process must end.
   */
  public List<Action> step(List<Event> events) {
    for (Event event : events) {
      onEvent(event);
      roles.endRoleIfReconfigured();
      checkInvariants();
    }
    finish();
    checkInvariants();
    return outbox.take();
  }

  /**
   * How many ticks may come together in the next step, if no other event comes first; at least 1.
   * An idle replica so wakes only for heartbeats.
   */
  public int ticksUntilDue() {
    if (!reads.isEmpty() || learner.isBacklogged()) {
      return 1;
    }
    long ticks =
        switch (roles.now()) {
          case Role.Leading(Proposer proposer) -> proposer.ticksUntilDue();
          case Role.Following _ -> election.ticksUntilDue();
          case Role.PreVoting _, Role.Campaigning _, Role.Starting _ -> 1;
        };
    // One more than a heartbeat, so that the heartbeat wakes a follower before its timer does.
    return Math.clamp(ticks, 1, local.timing().heartbeatTicks() + 1);
  }

  /** A snapshot of this replica's state. */
  public ReplicaView view() {
    return new ReplicaView(
        membership.votes() ? roles.now().shown() : ReplicaView.Role.LEARNER,
        roles.leader(),
        membership.configuration(),
        acceptor.promised(),
        acceptor.accepted(),
        learner.applied(),
        learner.decided(),
        learner.heard(),
        acceptor.log().length(),
        acceptor.matched(),
        roles.now() instanceof Role.Leading(Proposer proposer) ? proposer.queuedCommands() : 0,
        local.groups().openCount(),
        roles.now() instanceof Role.Leading(Proposer proposer) ? proposer.peers() : List.of(),
        roles.now() instanceof Role.Leading(Proposer proposer) ? proposer.guests() : List.of());
  }

  /** The entries after the decided ones, for tests that compare replicas. */
  public List<LoggedEntry> tail() {
    return acceptor.log().entries(learner.decided() + 1, acceptor.log().length());
  }

  private void onEvent(Event event) {
    switch (event) {
      case Event.Tick() -> onTick();
      case Event.Received(int from, Message message) -> onReceived(from, message);
      case Event.PeerLost(int member) -> roles.onPeerLost(member);
      case Event.PeerMet(int node) -> nonVoter.met(node);
      case Event.Proposed proposed ->
          atLeader(proposed.ticket(), proposer -> proposer.onProposed(proposed));
      case Event.ReadRequested read -> reads.onRequested(read);
      case Event.DeadlinesCame(long now) -> reads.onDeadlines(now, roles.leader());
      case Event.LeaseLooked(long tick) -> roles.onLeaseLooked(tick);
      case Event.Reconfigure asked ->
          atLeader(asked.ticket(), proposer -> proposer.onReconfigure(asked));
      case Event.TransferRequested(long ticket, int target) ->
          atLeader(ticket, proposer -> proposer.onTransferRequested(ticket, target));
      case Event.Persisted(long group) -> onPersisted(group);
      case Event.Applied(long slot) -> learner.onApplied(slot);
      case Event.Applying() -> learner.onApplying();
      case Event.Compactable(long slot) -> learner.onCompactable(slot);
    }
  }

  private void onReceived(int from, Message message) {
    long own = membership.configuration().number();
    long said = message.configuration();
    if (from == local.self()) {
      return;
    }
    if (message instanceof Message.Learning learning) {
      onLearning(from, learning);
    } else if (said > own) {
      nonVoter.onLaterConfiguration(from, message);
    } else if (said < own) {
      answer(from, new Message.Closed(own, learner.decided()));
    } else if (!local.others().contains(from)) {
      onReport(from, message);
    } else if (membership.votes()) {
      onReceivedByVoter(from, message);
    } else {
      onReceivedByLearner(from, message);
    }
  }

  private void onLearning(int from, Message.Learning message) {
    switch (message) {
      case Message.Want want -> onWant(from, want);
      case Message.CatchUp catchUp -> catchup.onEntries(from, catchUp);
      case Message.Behind(LogPoint base) -> catchup.onBehind(from, base);
      case Message.ReadQuestion(Nonce nonce) -> onReadQuestion(from, nonce);
      case Message.ReadAnswer(Nonce nonce, long slot, long reached) ->
          reads.onAnswer(nonce, slot, reached);
    }
  }

  private void onReceivedByVoter(int from, Message message) {
    switch (message) {
      case Message.FromLeader said -> {
        if (hearLeader(from, said.ballot())) {
          follower.onLeader(from, said);
        }
      }
      case Message.Probe(long _, long round) -> onProbe(from, round);
      case Message.ProbeReply reply -> onProbeReply(from, reply);
      case Message.Prepare prepare -> onPrepare(from, prepare);
      case Message.Promise promise -> onPromise(from, promise);
      case Message.Reject reject -> onReject(reject);
      case Message.Accepted accepted -> onAccepted(from, accepted);
      case Message.HeartbeatReply reply -> onHeartbeatReply(from, reply);
      case Message.Report _ -> onReport(from, message);
      case Message.Transfer(Ballot ballot, long length) -> roles.onTransfer(ballot, length);
      case Message.Resigned(Ballot ballot) -> roles.onResigned(ballot);
      case Message.Learning _, Message.Closed _ -> {}
    }
  }

  /** Handles a message from a learner, or from a disk other than the voter's with that node ID. */
  private void onReport(int from, Message message) {
    if (message instanceof Message.Report report
        && roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.onReport(from, report);
    }
  }

  private void onReceivedByLearner(int from, Message message) {
    switch (message) {
      case Message.Heartbeat heartbeat -> {
        if (nonVoter.hears(heartbeat.ballot())) {
          roles.follow(from);
          election.heardLeader(heartbeat.ballot(), learner.lag());
          learner.onHeldByAll(heartbeat.heldByAll());
          nonVoter.onHeartbeat(from, heartbeat);
        }
      }
      case Message.FromLeader said -> {
        if (nonVoter.hears(said.ballot())) {
          nonVoter.onCommit(from, said.leaderDecided());
        }
      }
      case Message.Resigned(Ballot ballot) -> roles.onResigned(ballot);
      case Message.InBallot _,
          Message.Probe _,
          Message.ProbeReply _,
          Message.Learning _,
          Message.Closed _ -> {}
    }
  }

  // Time.

  private void onTick() {
    local.ticks().advance();
    if (membership.votes()) {
      roles.onTick();
    } else if (election.isDue()) {
      roles.follow(NOBODY);
      election.resetTimeout();
      nonVoter.pollNextPeer();
    }
    acceptor.compact();
  }

  // Phase 1 (rules R1 and R2).

  private void onProbe(int from, long round) {
    election.sawRound(round);
    boolean granted = election.grants() && !(roles.now() instanceof Role.Leading);
    // A pre-vote does not reset the timer. A member that can send but not receive would otherwise
    // delay elections forever.
    Ballot promised = acceptor.durable().promised();
    outbox.send(
        from,
        new Message.ProbeReply(membership.configuration().number(), round, granted, promised));
  }

  private void onProbeReply(int from, Message.ProbeReply reply) {
    election.sawRound(reply.promised().round());
    if (roles.now() instanceof Role.PreVoting(PreVote preVote)) {
      preVote.onReply(from, reply);
      roles.campaignIfGranted(preVote);
    }
  }

  private void onPrepare(int from, Message.Prepare prepare) {
    Ballot ballot = prepare.ballot();
    learner.hear(prepare.decided());
    int order = ballot.compareTo(acceptor.promised());
    if (election.abstains() || (order > 0 && election.isHeld(prepare.predecessor()))) {
      return;
    }
    if (order < 0) {
      reject(from, ballot);
      return;
    }
    if (order > 0) {
      acceptor.promise(ballot);
      roles.follow(NOBODY);
      election.awaitCandidate();
    }
    answer(from, acceptor.report(ballot, learner.decided()));
  }

  private void onPromise(int from, Message.Promise promise) {
    if (roles.now() instanceof Role.Campaigning(Candidacy candidacy)
        && candidacy.onPromise(from, promise)) {
      election.renewPatience();
    }
  }

  private void onReject(Message.Reject reject) {
    election.sawRound(reject.promised().round());
    if (roles.now() instanceof Role.Leading(Proposer proposer)
        && reject.ballot().equals(proposer.ballot())) {
      roles.resignAndStepDown(proposer, Observation.Reason.HIGHER_BALLOT);
    } else if (roles.now() instanceof Role.Campaigning(Candidacy candidacy)
        && reject.ballot().equals(candidacy.ballot())) {
      roles.follow(NOBODY);
      election.resetTimeout();
    }
  }

  // Phase 2 (rules R3 to R6); Follower takes what leaders send.

  private void onAccepted(int from, Message.Accepted accepted) {
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.onAccepted(from, accepted);
    }
  }

  private void onHeartbeatReply(int from, Message.HeartbeatReply reply) {
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.onHeartbeatReply(from, reply);
    }
  }

  private void onWant(int from, Message.Want want) {
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.onWant(from, want);
    } else {
      acceptor.serveDecided(from, want.decided());
    }
  }

  /**
   * Follows the leader of {@code ballot}. If that ballot is stale, sends a Reject and returns
   * false.
   */
  private boolean hearLeader(int from, Ballot ballot) {
    if (ballot.compareTo(acceptor.promised()) < 0) {
      reject(from, ballot);
      return false;
    }
    roles.follow(from);
    election.heardLeader(ballot, learner.lag());
    return true;
  }

  // Clients, the disk, and the end of a step.

  /** Passes a request to the proposer, or refuses it if this replica is not leading or about to. */
  private void atLeader(long ticket, Consumer<Proposer> request) {
    Proposer proposer = roles.now().proposer();
    if (proposer != null) {
      request.accept(proposer);
    } else {
      outbox.answer(ticket, new RequestAnswer.NotLeader(roles.leader()));
    }
  }

  private void onReadQuestion(int from, Nonce nonce) {
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.onReadQuestion(from, nonce);
    }
  }

  private void onPersisted(long group) {
    Durable reached = local.groups().persisted(group);
    if (reached == null) {
      return;
    }
    acceptor.onDurable(reached);
    roles.onDurable();
  }

  private void finish() {
    reads.ask(roles.now());
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.finish();
    }
    if (roles.now() instanceof Role.Following(int leader)) {
      follower.finish(leader);
    }
    local.groups().start(acceptor.durableAfterWrites(learner.decided()), learner.decided());
    if (local.groups().isAllDurable()) {
      acceptor.onDurable(acceptor.durableAfterWrites(learner.decided()));
    }
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.serveNonVoters();
    }
    long bytesMax = local.settings().recentBytesMax();
    acceptor.log().trim(learner.applied(), learner.heldByAll(), learner.decided(), bytesMax);
  }

  private void reject(int to, Ballot ballot) {
    answer(to, new Message.Reject(ballot, acceptor.promised()));
  }

  /** Sends a message that makes a claim about the disk, once all changes so far are durable. */
  private void answer(int to, Message message) {
    outbox.sendAfter(local.groups().current(), to, message);
  }

  private void checkInvariants() {
    acceptor.checkInvariants(learner.decided());
    InvariantViolation.check(
        learner.applied() <= learner.decided(),
        "I11: applied ≤ decided",
        learner.applied(),
        learner.decided());
    if (roles.now() instanceof Role.Leading(Proposer proposer)) {
      proposer.checkInvariants();
    }
  }
}
