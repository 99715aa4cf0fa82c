package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A leader's transfers of its leadership, on request or to a voter of higher priority. The leader
 * stops proposing, waits until the target has its whole log, and then tells it to campaign. After a
 * timeout it resumes as leader.
 */
final class Handover {
  private static final int NOBODY = Role.NOBODY;

  /** The pause after a first failed transfer, in maximum election timeouts. */
  private static final int PAUSE_TIMEOUTS = 8;

  private static final int DOUBLINGS_MAX = 7;

  private final Local local;
  private final Ballot ballot;
  private final Configuration configuration;
  private final Map<Integer, Peer> peers;
  private final Pace pace;

  /** The target of the transfer in progress. */
  private int target = NOBODY;

  /** When the transfer in progress began. */
  private long startTick;

  /** Whether its target has been sent the Transfer. */
  private boolean targetTold;

  /** The caller that requested the transfer in progress, if one did. */
  private @Nullable Long ticket;

  /** A Transfer was sent in this ballot, even if that transfer has since been given up. */
  private boolean everTold;

  /** The transfers that have timed out in this ballot. */
  private int failures;

  /** No transfer to a voter of higher priority starts before this tick. */
  private long pausedUntil;

  Handover(Local local, Ballot ballot, Map<Integer, Peer> peers, Pace pace) {
    this.local = local;
    this.ballot = ballot;
    this.configuration = local.configuration();
    this.peers = peers;
    this.pace = pace;
    // The commands that waited for the election come first.
    this.pausedUntil = local.ticks().now() + timeout() + pace.allowance();
  }

  boolean isInProgress() {
    return target != NOBODY;
  }

  /** The target of a Transfer need not wait for the lease, so the lease is void after one. */
  boolean hasVoidedLease() {
    return everTold;
  }

  void onRequested(long caller, int voter) {
    start(voter);
    ticket = caller;
  }

  /** Starts a transfer to the up-to-date voter with the highest priority above the leader's. */
  void preferHigherPriority(long decided) {
    Configuration.Member best = configuration.member(local.self());
    if (best == null || local.ticks().now() < pausedUntil) {
      return;
    }
    for (Configuration.Member member : configuration.members()) {
      Peer peer = peers.get(member.node());
      boolean able = peer != null && peer.isReady(decided) && !peer.isReluctant();
      if (able && member.priority() > best.priority()) {
        best = member;
      }
    }
    if (best.node() != local.self()) {
      start(best.node());
    }
  }

  private void start(int voter) {
    target = voter;
    startTick = local.ticks().now();
    targetTold = false;
    local.outbox().observe(new Observation.HandingOver(voter));
  }

  /** Sends Transfer once the target's match index has reached the log's {@code length}. */
  void advance(long length) {
    Peer peer = peers.get(target);
    if (peer != null && !targetTold && peer.matched() == length) {
      targetTold = true;
      everTold = true;
      local.outbox().send(target, new Message.Transfer(ballot, length));
    }
  }

  /** Each attempt pauses commits, so the time between failed attempts doubles. */
  void giveUpIfOverdue() {
    long now = local.ticks().now();
    if (isInProgress() && now - startTick > timeout()) {
      pausedUntil = now + ((PAUSE_TIMEOUTS * timeout()) << Math.min(failures, DOUBLINGS_MAX));
      failures++;
      end(new RequestAnswer.NotTransferred(target));
    }
  }

  private long timeout() {
    return local.timing().electionTicksMax() + pace.allowance();
  }

  /** The leadership ends, probably in favour of {@code successor}. */
  void close(int successor, RequestAnswer refusal) {
    end(successor == target ? new RequestAnswer.Transferred(successor) : refusal);
  }

  private void end(RequestAnswer verdict) {
    if (ticket != null) {
      local.outbox().answer(ticket, verdict);
    }
    ticket = null;
    target = NOBODY;
  }

  /** Asks the most up-to-date follower to take over at once, if it has all that is decided. */
  void offerToAnybody(long decided) {
    Peer best = null;
    for (Peer peer : peers.values()) {
      if (!peer.isReluctant() && (best == null || peer.matched() > best.matched())) {
        best = peer;
      }
    }
    if (best != null && best.matched() >= decided) {
      local.outbox().send(best.member(), new Message.Transfer(ballot, best.matched()));
    }
  }
}
