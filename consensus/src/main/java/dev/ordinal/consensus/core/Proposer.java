package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The Paxos proposer: the leader's state for one ballot, from the end of phase 1 until it steps
 * down. It holds the proposal queue, each follower's progress and the pending ReadIndex requests. A
 * deposed leader discards all of it.
 */
final class Proposer {
  private static final long NOT_PROPOSED = 0;

  private final Local local;
  private final Acceptor acceptor;
  private final Learner learner;
  private final Ballot ballot;
  private final Configuration configuration;
  private final Map<Integer, Peer> peers = new TreeMap<>();
  private final NonVoters nonVoters;
  private final CommandQueue queue;
  private final ReadIndex reads;
  private final Watchdog watchdog;
  private final Handover handover;

  /** The slot of this leader's first own entry, a no-op (rule R8). */
  private long barrier = NOT_PROPOSED;

  /** When the last heartbeats were sent. */
  private long heartbeatTick;

  /** The membership change to propose as soon as the window is open. */
  private Event.@Nullable Reconfigure change;

  /** The lease is valid in this step, so reads need no heartbeat round. */
  private boolean leased;

  /** For the promised ballot. {@code own} are the reads that wait at this replica. */
  Proposer(Local local, Acceptor acceptor, Learner learner, Reads own, Watchdog watchdog) {
    this.local = local;
    this.acceptor = acceptor;
    this.learner = learner;
    this.ballot = acceptor.promised();
    this.configuration = local.configuration();
    this.nonVoters = new NonVoters(local, acceptor);
    this.watchdog = watchdog;
    this.handover = new Handover(local, ballot, peers, watchdog.pace());
    this.queue = new CommandQueue(local.settings().queue(), local.settings().batch());
    this.reads = new ReadIndex(local, own);
    for (int member : local.others()) {
      peers.put(member, new Peer(local, acceptor, ballot, member));
    }
  }

  Ballot ballot() {
    return ballot;
  }

  /**
   * Rule R8: whether it has applied its barrier, and so everything that earlier leaders decided.
   */
  boolean isEstablished() {
    return barrier != NOT_PROPOSED && learner.applied() >= barrier;
  }

  long paceTicks() {
    return watchdog.pace().ticks();
  }

  int queuedCommands() {
    return queue.size();
  }

  List<ReplicaView.Peer> peers() {
    List<ReplicaView.Peer> views = new ArrayList<>(nonVoters.views());
    peers.values().forEach(peer -> views.add(peer.view()));
    views.sort(Comparator.comparingInt(ReplicaView.Peer::member));
    return views;
  }

  List<ReplicaView.Guest> guests() {
    return nonVoters.guests();
  }

  /**
   * Takes over the queued requests of {@code before}, this replica's leadership in the previous
   * configuration.
   */
  void inherit(Proposer before) {
    before.queue.drain().forEach(queue::offer);
    before.reads.drain().forEach(question -> onReadQuestion(question.from(), question.nonce()));
  }

  /**
   * Starts leading the first ballot of a configuration, without phase 1. No lower ballot can exist,
   * and the whole log is decided.
   */
  void startFirst() {
    long since = local.membership().range().since();
    proposeBarrier();
    peers.keySet().forEach(member -> resync(member, since));
    sendHeartbeats();
    decide();
  }

  /** Starts leading. Members that promised get a Sync now, the others after a heartbeat reply. */
  void start(Map<Integer, Message.Promise> promises) {
    proposeBarrier();
    promises.forEach((member, promise) -> resync(member, promise.decided()));
    sendHeartbeats();
    decide();
  }

  void onProposed(Event.Proposed proposed) {
    long length = proposed.bytes();
    int lengthMax = local.settings().commandBytesMax();
    if (length > lengthMax) {
      local.outbox().answer(proposed.ticket(), new RequestAnswer.TooLarge(length, lengthMax));
    } else if (!queue.offer(proposed)) {
      local.outbox().answer(proposed.ticket(), new RequestAnswer.Overloaded(queue.size()));
    }
  }

  void onReadQuestion(int from, Nonce nonce) {
    reads.ask(from, nonce, learner.decided());
  }

  /**
   * Checks the leader lease (Gray and Cheriton, "Leases", 1989). A follower's promise starts when
   * it receives a heartbeat, so it is safe to count from the send time. A deciding quorum of
   * promises intersects every electing quorum. The leader itself always counts, because it must
   * step down to vote.
   */
  void onLeaseLooked(long tick) {
    leased = quorumValue(Peer::heldTick, local.ticks().now()) >= tick;
  }

  /** Runs the leader's timers. Returns the reason to step down, or null. */
  Observation.@Nullable Reason onTick() {
    long now = local.ticks().now();
    long silence = now - quorumValue(Peer::echoedTick, now);
    if (silence > watchdog.patienceTicks() + watchdog.pace().allowance()) {
      return Observation.Reason.NO_QUORUM;
    }
    boolean waits = acceptor.log().length() > learner.applied() || !queue.isEmpty();
    Observation.Reason stalled = watchdog.onTick(waits, peers.values());
    if (stalled != null) {
      return stalled;
    }
    if (now - heartbeatTick >= local.timing().heartbeatTicks()) {
      sendHeartbeats();
    }
    handover.giveUpIfOverdue();
    if (!isChanging() && barrier != NOT_PROPOSED) {
      handover.preferHigherPriority(learner.decided());
    }
    return null;
  }

  /** See {@link Replica#ticksUntilDue}. */
  long ticksUntilDue() {
    boolean waits = isChanging() || !queue.isEmpty() || !reads.isEmpty();
    return waits ? 1 : heartbeatTick + local.timing().heartbeatTicks() - local.ticks().now();
  }

  void onAccepted(int from, Message.Accepted accepted) {
    if (accepted.ballot().equals(ballot)) {
      peer(from).onAccepted(accepted.matched(), accepted.applied());
      decide();
    }
  }

  /** A follower that has decided more than its leader has heard from a higher ballot. */
  void onHeartbeatReply(int from, Message.HeartbeatReply reply) {
    if (reply.ballot().equals(ballot)) {
      if (reply.decided() > learner.decided()) {
        learner.want(from);
      }
      peer(from).onEcho(reply, learner.decided());
      reads.confirm(quorumValue(Peer::echoedRound, reads.startedRound()));
      decide();
    }
  }

  void onReport(int from, Message.Report report) {
    if (report.ballot().equals(ballot)) {
      nonVoters.onReport(from, report);
    }
  }

  /**
   * Accepts a membership change if {@link ReconfigurationCheck} allows it and no other is in
   * progress.
   */
  void onReconfigure(Event.Reconfigure asked) {
    Configuration next = asked.next();
    RequestAnswer refusal =
        isChanging()
            ? new RequestAnswer.ChangeInProgress()
            : ReconfigurationCheck.refusal(configuration, next, ready(next));
    if (refusal != null) {
      local.outbox().answer(asked.ticket(), refusal);
    } else if (asked.dryRun()) {
      local.outbox().answer(asked.ticket(), new RequestAnswer.Permitted(next));
    } else {
      change = asked;
    }
  }

  void onTransferRequested(long ticket, int target) {
    if (target == local.self()) {
      local.outbox().answer(ticket, new RequestAnswer.Transferred(target));
    } else if (!peers.containsKey(target)) {
      local.outbox().answer(ticket, new RequestAnswer.NotTransferred(target));
    } else if (isChanging()) {
      local.outbox().answer(ticket, new RequestAnswer.ChangeInProgress());
    } else {
      handover.onRequested(ticket, target);
    }
  }

  private boolean isChanging() {
    return change != null || handover.isInProgress() || acceptor.isClosing();
  }

  /** The voters of {@code next} that are live and lag by at most one window. */
  private Set<Integer> ready(Configuration next) {
    TreeSet<Integer> ready = new TreeSet<>();
    for (Configuration.Member member : next.members()) {
      if (next.isVoter(member.node()) && isReady(member)) {
        ready.add(member.node());
      }
    }
    return ready;
  }

  private boolean isReady(Configuration.Member member) {
    long least = learner.decided() - local.settings().window().countMax();
    if (member.node() == local.self()) {
      return member.incarnation().equals(local.membership().incarnation());
    }
    Peer peer = peers.get(member.node());
    if (peer != null && configuration.names(member.node(), member.incarnation())) {
      return peer.isReady(least);
    }
    return nonVoters.isReady(member, least);
  }

  /** The lowest decided slot among all members, including learners. */
  long heldByAll() {
    long held = Math.min(learner.decided(), nonVoters.heldByLearners());
    for (Peer peer : peers.values()) {
      held = Math.min(held, peer.decided());
    }
    return held;
  }

  private void resync(int member, long decided) {
    peer(member).resync(decided, learner.decided());
  }

  void onWant(int from, Message.Want want) {
    Peer peer = peers.get(from);
    if (peer != null && want.votesIn() == ballot.configuration()) {
      peer.onWant(want, learner.decided());
    } else {
      nonVoters.onWant(from, want.decided());
    }
  }

  /**
   * Rule R5: a slot is decided when a quorum has it durable in this ballot. The leader's own disk
   * is one vote like any other.
   *
   * <p>Counting equal entries from earlier ballots would be wrong. An entry can be on a majority of
   * the disks, in different ballots, and still lose to a tail with a higher ballot than all of
   * them.
   */
  void decide() {
    if (acceptor.log().length() == learner.decided()) {
      return;
    }
    long accepted = quorumValue(Peer::matched, acceptor.durablyMatched(ballot));
    if (accepted > learner.decided()) {
      learner.decideThrough(accepted);
    }
  }

  /** Ends a step: logs queued proposals, sends new entries and answers confirmed reads. */
  void finish() {
    propose();
    for (Peer peer : peers.values()) {
      peer.stream(learner.decided());
    }
    handover.advance(acceptor.log().length());
    boolean settled = isEstablished();
    if (settled && leased && !acceptor.isClosing() && !handover.hasVoidedLease()) {
      reads.confirmByLease();
    }
    leased = false;
    if (reads.isRoundDue(local.ticks().now())) {
      sendHeartbeats();
    }
    if (settled) {
      reads.release(barrier);
    }
  }

  /** After a step, sends newly durable decided entries to the non-voters that wait for them. */
  void serveNonVoters() {
    nonVoters.serve();
  }

  /**
   * Fails all pending requests when leadership ends. {@code leader} is the likely successor, or 0.
   */
  void close(int leader) {
    RequestAnswer refusal = new RequestAnswer.NotLeader(leader);
    queue.drain().forEach(waiting -> local.outbox().answer(waiting.ticket(), refusal));
    if (change != null) {
      local.outbox().answer(change.ticket(), refusal);
    }
    handover.close(leader == 0 ? acceptor.promised().node() : leader, refusal);
    learner.abandonCallers();
  }

  /**
   * Announces that the stop-sign is decided, which ends this ballot and its configuration.
   * Followers that have the log get a Commit at once. All members of both configurations get a
   * Closed once the decision is durable here.
   */
  void announceStopSign(Configuration next) {
    for (Peer peer : peers.values()) {
      peer.stream(learner.decided());
    }
    TreeSet<Integer> all = new TreeSet<>(configuration.nodes());
    all.addAll(next.nodes());
    all.remove(local.self());
    Message closed = new Message.Closed(next.number(), learner.decided());
    long group = local.groups().current();
    all.forEach(to -> local.outbox().sendAfter(group, to, closed));
  }

  /** Tells the others that this leadership is over. */
  void resign() {
    peers.keySet().forEach(to -> local.outbox().send(to, new Message.Resigned(ballot)));
  }

  /** Asks the most up-to-date follower to take over. */
  void transfer() {
    handover.offerToAnybody(learner.decided());
  }

  void checkInvariants() {
    boolean own = acceptor.accepted().equals(ballot) && acceptor.promised().equals(ballot);
    if (!own || acceptor.matched() != acceptor.log().length()) {
      throw new InvariantViolation(
          "a leader's log is its own", ballot, acceptor.promised(), acceptor.accepted());
    }
  }

  /** Invariant I8: nothing follows a stop-sign. */
  private void propose() {
    proposeBarrier();
    proposeChange();
    boolean held = barrier == NOT_PROPOSED || isChanging();
    if (!held && local.groups().mayStart()) {
      while (!queue.isEmpty() && fitsWindow(queue.nextBytesMax()) && !learner.isBacklogged()) {
        CommandQueue.Cut cut = queue.cut();
        LoggedEntry logged = acceptor.propose(cut.entry());
        learner.await(logged.slot(), cut.tickets());
      }
    }
  }

  private boolean fitsWindow(long bytes) {
    return isWindowOpen(
        bytes + acceptor.log().bytesBetween(learner.decided(), acceptor.log().length()));
  }

  /** Rule R8. An adopted tail may fill the window (rule R7): then the barrier must wait. */
  private void proposeBarrier() {
    if (barrier == NOT_PROPOSED && isWindowOpen(0) && !acceptor.isClosing()) {
      barrier = acceptor.propose(Entry.barrier()).slot();
    }
  }

  private void proposeChange() {
    Event.Reconfigure asked = change;
    if (asked != null && barrier != NOT_PROPOSED && isWindowOpen(0)) {
      Payload next = Payload.wrap(ConfigurationCodec.encode(asked.next()));
      LoggedEntry logged = acceptor.propose(Entry.stopSign(next));
      learner.await(logged.slot(), List.of(asked.ticket()));
      change = null;
    }
  }

  private boolean isWindowOpen(long bytes) {
    long undecided = acceptor.log().length() - learner.decided();
    return local.settings().window().admit((int) undecided + 1, bytes);
  }

  private void sendHeartbeats() {
    heartbeatTick = local.ticks().now();
    long round = reads.startRound(heartbeatTick);
    Message heartbeat =
        new Message.Heartbeat(ballot, learner.decided(), round, heartbeatTick, heldByAll());
    peers.keySet().forEach(to -> local.outbox().send(to, heartbeat));
    nonVoters.forgetSilent();
    nonVoters.learners().forEach(to -> local.outbox().send(to, heartbeat));
    reads.confirm(quorumValue(Peer::echoedRound, round));
  }

  /**
   * The highest value of {@code measure} that a deciding quorum has reached; {@code own} is this
   * replica's value. Such a quorum intersects every electing quorum, so it also shows that no other
   * leader was elected.
   */
  private long quorumValue(ToLongFunction<Peer> measure, long own) {
    long[] values = new long[peers.size() + 1];
    int next = 0;
    for (Peer peer : peers.values()) {
      values[next++] = measure.applyAsLong(peer);
    }
    values[next] = own;
    return configuration.quorums().reachedByDeciding(values);
  }

  private Peer peer(int member) {
    Peer peer = peers.get(member);
    if (peer == null) {
      throw new IllegalArgumentException("not a member: " + member);
    }
    return peer;
  }
}
