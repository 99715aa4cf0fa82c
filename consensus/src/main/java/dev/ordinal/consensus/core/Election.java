package dev.ordinal.consensus.core;

import java.util.random.RandomGenerator;

/**
 * The election timer, and whether a live leader or a running campaign is known. This state is not
 * persisted. So after a start, a replica neither votes nor campaigns for electionTicksMin (rule
 * R9): it may have confirmed a leader just before it stopped.
 *
 * <p>A campaign needs several writes, so a fixed timeout would interrupt every campaign on slow
 * disks. A replica that has promised a ballot therefore measures its own write of that promise, and
 * gives the candidate a multiple of that time. Only a quorum whose members have all lost patience
 * can interrupt a campaign, and such a quorum is faster than the candidate's. Delays that no disk
 * shows, such as a slow link, are covered by doubling the timeout with each failed campaign.
 */
final class Election {
  private static final int DOUBLINGS_MAX = 5;

  private final Timing timing;
  private final Ticks ticks;
  private final GroupCommit groups;
  private final RandomGenerator random;

  /** The highest ballot from which a leader's message arrived. */
  private Ballot heard = Ballot.NONE;

  /** The leader counts as live until this tick. */
  private long liveUntil;

  /** How many ballots this replica has promised since it last knew a leader. */
  private int campaigns;

  /** The candidate of the last of these ballots is not interrupted before this tick. */
  private long patientUntil;

  /** When this replica starts a pre-vote of its own. */
  private long deadline;

  /** The highest round that others are known to have promised. A new ballot must exceed it. */
  private long roundSeen;

  Election(Local local, RandomGenerator random) {
    this.timing = local.timing();
    this.ticks = local.ticks();
    this.groups = local.groups();
    this.random = random;
    this.liveUntil = timing.electionTicksMin();
    this.deadline = drawTimeout();
  }

  /** Rule R9: for one timeout after the start, no pre-vote is granted and no ballot promised. */
  boolean abstains() {
    return ticks.now() < timing.electionTicksMin();
  }

  /**
   * Whether {@code ballot} is the most recent leader's, or higher. A delayed message of an earlier
   * ballot is stale.
   */
  boolean isLatest(Ballot ballot) {
    return ballot.compareTo(heard) >= 0;
  }

  /**
   * With leader leases: whether a leader may still rely on this replica to elect nobody else. A
   * leader that transferred leadership to the candidate, its {@code predecessor}, does not.
   */
  boolean isHeld(Ballot predecessor) {
    boolean released = !predecessor.equals(Ballot.NONE) && isLatest(predecessor);
    return timing.hasLeases() && knowsLiveLeader() && !released;
  }

  private boolean knowsLiveLeader() {
    return ticks.now() < liveUntil || abstains();
  }

  /**
   * Whether a pre-vote would be granted: no live leader is known, no campaign needs more time, and
   * a promise would not have to wait for the disk.
   */
  boolean grants() {
    return !knowsLiveLeader() && ticks.now() >= patientUntil && groups.isAllDurable();
  }

  boolean isDue() {
    return ticks.now() >= deadline && !abstains();
  }

  long ticksUntilDue() {
    return deadline - ticks.now();
  }

  /** The round to campaign in: above all that were seen, and above {@code promised}. */
  long nextRound(Ballot promised) {
    return Math.max(roundSeen, promised.round()) + 1;
  }

  void sawRound(long round) {
    roundSeen = Math.max(roundSeen, round);
  }

  /** Resets the timer on a leader's message. A replica that lags waits longer, so others win. */
  void heardLeader(Ballot ballot, long lag) {
    heard = isLatest(ballot) ? ballot : heard;
    liveUntil = ticks.now() + timing.electionTicksMin();
    deadline = drawTimeout() + Math.min(lag, timing.electionTicksMax());
    endCampaigns();
  }

  /** This replica has promised a new ballot, its own or another's. */
  void awaitCandidate() {
    campaigns++;
    renewPatience();
  }

  /** A step of the awaited campaign, if there is one, is complete: the next gets its full time. */
  void renewPatience() {
    if (campaigns > 0) {
      long timeout = (long) timing.electionTicksMin() << Math.min(campaigns - 1, DOUBLINGS_MAX);
      patientUntil = ticks.now() + timeout + Pace.allowance(timing, groups.lastWriteTicks());
      deadline = patientUntil + drawSpread();
    }
  }

  /** The connection to the last ballot's owner broke. If it is still campaigning, nobody waits. */
  void suspectCandidate() {
    if (campaigns > 0) {
      patientUntil = 0;
      deadline = drawSoon();
    }
  }

  /** A campaign has succeeded. */
  void endCampaigns() {
    campaigns = 0;
    patientUntil = 0;
  }

  /** Restarts the election timeout, which gives another replica time to campaign. */
  void resetTimeout() {
    deadline = Math.max(deadline, drawTimeout());
  }

  /** The connection to the leader broke. With leases this is ignored: the lease still holds. */
  void suspectLeader(long lag) {
    if (!timing.hasLeases()) {
      lostLeader(lag);
    }
  }

  /** The leader is gone: grants pre-votes from now on, and starts its own soon. */
  void lostLeader(long lag) {
    liveUntil = ticks.now();
    deadline = drawSoon() + Math.min(lag, timing.electionTicksMin());
  }

  private long drawSoon() {
    return ticks.now() + 1 + random.nextInt(timing.heartbeatTicks());
  }

  private long drawTimeout() {
    return ticks.now() + timing.electionTicksMin() + drawSpread();
  }

  private int drawSpread() {
    return random.nextInt(timing.electionTicksMax() - timing.electionTicksMin() + 1);
  }
}
