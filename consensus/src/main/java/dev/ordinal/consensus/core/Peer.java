package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.quorum.Configuration;

/**
 * The leader's replication progress for one other voter.
 *
 * <p>The leader first synchronises the follower: with a Sync if the missing entries are in memory,
 * or else with decided entries from the log. It then pipelines entries, up to {@link
 * Settings#pipeline}. A lost message shows as a gap in heartbeat replies or as a Want. The leader
 * then synchronises again, with exponential backoff while the follower makes no progress.
 */
final class Peer {
  private static final long NEVER = -1;

  private final Local local;
  private final Acceptor acceptor;
  private final LogWindow log;
  private final Ballot ballot;
  private final int member;

  /** The match index: the follower's log is durable in this ballot through this slot. */
  private long matched = Acceptor.UNMATCHED;

  /** Its last reported match index, including entries that it is still writing. */
  private long received = Acceptor.UNMATCHED;

  private long applied;

  /** Its last reported decided slot; 0 before its first reply. */
  private long decided;

  /** The next slot to send; 0 while the follower needs to be synchronised. */
  private long next;

  /** The entries that it lacks are no longer in memory, so it catches up from the log. */
  private boolean behind;

  private long toldDecided;
  private long echoedTick;
  private long echoedRound;

  /** The send tick of the newest heartbeat for which it granted a lease. */
  private long heldTick = NEVER;

  private long fedAfter = NEVER;
  private final Retry feeding;
  private long progressTick;

  /** When it last reported a higher decided slot while it was catching up from the log. */
  private long catchUpTick = NEVER;

  private boolean reluctant;

  Peer(Local local, Acceptor acceptor, Ballot ballot, int member) {
    this.local = local;
    this.acceptor = acceptor;
    this.log = acceptor.log();
    this.ballot = ballot;
    this.member = member;
    this.echoedTick = local.ticks().now();
    this.feeding = new Retry(local);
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
    boolean catchesUp = behind && catchUpTick != NEVER && catchUpTick >= recent;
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
      fedAfter = NEVER;
    }
  }

  void onEcho(Message.HeartbeatReply reply, long leaderDecided) {
    echoedTick = Math.max(echoedTick, reply.sentTick());
    echoedRound = Math.max(echoedRound, reply.readSequence());
    if (behind && reply.decided() > decided) {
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
    if (next == 0 || received == Acceptor.UNMATCHED || gap) {
      feed(reply.decided(), leaderDecided);
    }
  }

  /** The follower requests the entries after {@code want.decided}. */
  void onWant(Message.Want want, long leaderDecided) {
    if (want.resumes()) {
      fedAfter = NEVER;
    }
    feed(want.decided(), leaderDecided);
  }

  /**
   * Sends the entries after {@code decided}, unless the backoff for the same request still runs.
   */
  void feed(long decided, long leaderDecided) {
    if (decided != fedAfter) {
      feeding.begin();
    } else if (feeding.isDue()) {
      feeding.repeat();
    } else {
      return;
    }
    fedAfter = decided;
    progressTick = local.ticks().now();
    if (decided >= log.base()) {
      sync(Math.min(decided, log.length()), leaderDecided);
    } else {
      next = 0;
      if (!behind) {
        behind = true;
        local.outbox().observe(new Observation.FellBehind(member, decided));
      }
      acceptor.serveDecided(member, decided);
    }
  }

  private void sync(long after, long leaderDecided) {
    if (matched != Acceptor.UNMATCHED && !behind) {
      local.outbox().observe(new Observation.Resynced(member));
    }
    behind = false;
    var entries = log.entries(after + 1, log.length());
    var sync = new Message.Sync(ballot, after, log.hash(after), entries, leaderDecided);
    local.outbox().send(member, sync);
    next = log.length() + 1;
    toldDecided = leaderDecided;
  }

  /** Sends new entries, up to the pipeline limit. */
  void stream(long leaderDecided) {
    if (next <= log.base()) {
      next = 0;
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

  private boolean admits(long known) {
    boolean idle = known >= next - 1;
    Quota pipeline = local.settings().pipeline();
    return idle || pipeline.admit((int) (next - known), log.bytesBetween(known, next));
  }
}
