package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;

/**
 * The leader's replication progress for one other voter.
 *
 * <p>A lost message shows as a gap in heartbeat replies or as a Want. The leader then synchronises
 * again, with exponential backoff while the follower makes no progress.
 *
 * <p>Simply resending every entry that is not acknowledged in time would bury a follower with a
 * slow disk in copies of what it is still writing. So a follower also reports what it has received,
 * and only a gap in that counts as a loss.
 */
final class Peer {
  private static final long NEVER = -1;

  /** {@link #resync} leads from any state to one of the last two. */
  private enum State {
    /**
     * The follower gets no entries until its next reply shows where its log ends. This is the first
     * state, and it returns if the next entry to send has left the leader's memory.
     */
    PROBING,

    /** It lacks entries that are no longer in memory, and fetches them from the log on disk. */
    CATCHING_UP,

    /** It was sent a Sync, and gets each new entry, up to {@link Settings#pipeline}. */
    STREAMING
  }

  private final Local local;
  private final Acceptor acceptor;
  private final LogWindow log;
  private final Ballot ballot;
  private final int member;

  /** The match index: the follower's log is durable in this ballot through this slot. */
  private long matched = Acceptor.UNMATCHED;

  /** Its last reported match index, including entries that it is still writing. */
  private long received = Acceptor.UNMATCHED;

  /** The highest slot that it has reported as applied. */
  private long applied;

  /** Its last reported decided slot; 0 before its first reply. */
  private long decided;

  /** What the leader sends it. */
  private State state = State.PROBING;

  /** The next slot to send. It is used only while streaming. */
  private long next;

  /** The leader's decided slot, as the follower was last told it. */
  private long toldDecided;

  /** The send tick of the newest heartbeat that it has answered. */
  private long echoedTick;

  /** The read round of that heartbeat. See {@link ReadIndex}. */
  private long echoedRound;

  /** The send tick of the newest heartbeat for which it granted a lease. */
  private long heldTick = NEVER;

  /** The slot after which it was last sent entries again; {@code NEVER} after progress. */
  private long lastResyncSlot = NEVER;

  private final Retry resyncBackoff;

  /** When its match index last rose, or the leader last began to wait for that. */
  private long progressTick;

  /** When it last reported a higher decided slot while it was catching up from the log. */
  private long catchUpTick = NEVER;

  /** It has recently failed as a leader or candidate. See {@link Setbacks}. */
  private boolean reluctant;

  Peer(Local local, Acceptor acceptor, Ballot ballot, int member) {
    this.local = local;
    this.acceptor = acceptor;
    this.log = acceptor.log();
    this.ballot = ballot;
    this.member = member;
    this.echoedTick = local.ticks().now();
    this.resyncBackoff = new Retry(local);
  }

  int member() {
    return member;
  }

  long matched() {
    return matched;
  }

  long applied() {
    return applied;
  }

  boolean isReluctant() {
    return reluctant;
  }

  /**
   * Whether it is known to be writing, applying or catching up. {@code allowance} is the time that
   * the group's pace adds to a timeout.
   */
  boolean isWorking(long allowance) {
    long recent = local.ticks().now() - local.timing().electionTicksMax() - allowance;
    boolean catchesUp = state == State.CATCHING_UP && catchUpTick != NEVER && catchUpTick >= recent;
    return echoedTick >= recent && (received > matched || decided > applied || catchesUp);
  }

  long decided() {
    return decided;
  }

  long echoedTick() {
    return echoedTick;
  }

  long heldTick() {
    return heldTick;
  }

  long echoedRound() {
    return echoedRound;
  }

  /** Whether it is live and has the log through {@code least} in this ballot. */
  boolean isReady(long least) {
    long silent = local.ticks().now() - echoedTick;
    return matched != Acceptor.UNMATCHED
        && matched >= least
        && silent <= local.timing().electionTicksMax();
  }

  ReplicaView.Peer view() {
    return new ReplicaView.Peer(
        member, Configuration.Role.VOTER, matched, applied, local.ticks().now() - echoedTick);
  }

  void onAccepted(long reported, long othersApplied) {
    InvariantViolation.check(
        reported <= log.length(), "accepted ≤ own length", reported, log.length());
    applied = Math.max(applied, othersApplied);
    if (reported > matched) {
      matched = reported;
      progressTick = local.ticks().now();
      lastResyncSlot = NEVER;
    }
  }

  void onEcho(Message.HeartbeatReply reply, long leaderDecided) {
    echoedTick = Math.max(echoedTick, reply.sentTick());
    echoedRound = Math.max(echoedRound, reply.readSequence());
    if (state == State.CATCHING_UP && reply.decided() > decided) {
      catchUpTick = local.ticks().now();
    }
    decided = reply.decided();
    received = reply.received();
    reluctant = reply.reluctant();
    if (reply.heldMicros() >= local.timing().heldMicros()) {
      heldTick = Math.max(heldTick, reply.sentTick());
    }
    onAccepted(reply.matched(), reply.applied());
    boolean stalled = local.ticks().now() - progressTick >= local.timing().retryTicks();
    boolean gap = Math.max(matched, received) < next - 1 && stalled;
    if (state != State.STREAMING || received == Acceptor.UNMATCHED || gap) {
      resync(reply.decided(), leaderDecided);
    }
  }

  /** The follower requests the entries after {@code want.decided}. */
  void onWant(Message.Want want, long leaderDecided) {
    if (want.resumes()) {
      lastResyncSlot = NEVER;
    }
    resync(want.decided(), leaderDecided);
  }

  /**
   * Sends the entries after {@code decided}, unless the backoff for the same request still runs.
   */
  void resync(long decided, long leaderDecided) {
    if (decided != lastResyncSlot) {
      resyncBackoff.begin();
    } else if (resyncBackoff.isDue()) {
      resyncBackoff.repeat();
    } else {
      return;
    }
    lastResyncSlot = decided;
    progressTick = local.ticks().now();
    if (decided >= log.base()) {
      sync(Math.min(decided, log.length()), leaderDecided);
    } else {
      if (state != State.CATCHING_UP) {
        stopStreaming(State.CATCHING_UP);
        local.outbox().observe(new Observation.FellBehind(member, decided));
      }
      acceptor.serveDecided(member, decided);
    }
  }

  private void sync(long after, long leaderDecided) {
    if (matched != Acceptor.UNMATCHED && state != State.CATCHING_UP) {
      local.outbox().observe(new Observation.Resynced(member));
    }
    state = State.STREAMING;
    var entries = log.entries(after + 1, log.length());
    var sync = new Message.Sync(ballot, after, log.hash(after), entries, leaderDecided);
    local.outbox().send(member, sync);
    next = log.length() + 1;
    toldDecided = leaderDecided;
  }

  /** Sends new entries, up to the pipeline limit. */
  void stream(long leaderDecided) {
    if (state == State.STREAMING && next <= log.base()) {
      stopStreaming(State.PROBING);
    }
    if (state != State.STREAMING) {
      return;
    }
    long known = Math.max(matched, log.base());
    while (next <= log.length() && admits(known)) {
      if (matched == next - 1) {
        progressTick = local.ticks().now();
      }
      LoggedEntry entry = log.get(next);
      local.outbox().send(member, new Message.Accept(ballot, entry, leaderDecided));
      toldDecided = leaderDecided;
      next++;
    }
    if (toldDecided < leaderDecided) {
      local.outbox().send(member, new Message.Commit(ballot, leaderDecided));
      toldDecided = leaderDecided;
    }
  }

  private void stopStreaming(State then) {
    state = then;
    next = 0;
  }

  private boolean admits(long known) {
    boolean idle = known >= next - 1;
    Quota pipeline = local.settings().pipeline();
    return idle || pipeline.admit((int) (next - known), log.bytesBetween(known, next));
  }
}
