package dev.ordinal.consensus.core;

import java.util.random.RandomGenerator;

/**
 * The election timer, and whether a live leader is known. This state is not persisted. So after a
 * start, a replica neither votes nor campaigns for electionTicksMin (rule R9): it may have
 * confirmed a leader just before it stopped.
 */
final class Election {
  private final Timing timing;
  private final Ticks ticks;
  private final RandomGenerator random;

  /** The highest ballot from which a leader's message arrived. */
  private Ballot heard = Ballot.NONE;

  /** The leader counts as live until this tick. */
  private long liveUntil;

  private long deadline;
  private long roundSeen;

  Election(Timing timing, Ticks ticks, RandomGenerator random) {
    this.timing = timing;
    this.ticks = ticks;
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
    return timing.hasLeases() && !grants() && !released;
  }

  /** Whether a pre-vote would be granted: no live leader is known. */
  boolean grants() {
    return ticks.now() >= liveUntil && !abstains();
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
  }

  /** Restarts the election timeout, which gives the current candidate time to win. */
  void resetTimeout() {
    deadline = drawTimeout();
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
    deadline =
        ticks.now()
            + 1
            + random.nextInt(timing.heartbeatTicks())
            + Math.min(lag, timing.electionTicksMin());
  }

  /** A pre-vote was sent: schedules a retry in case too few grant it. */
  void awaitGrants() {
    deadline = ticks.now() + timing.retryTicks() + random.nextInt(timing.retryTicks());
  }

  private long drawTimeout() {
    int spread = timing.electionTicksMax() - timing.electionTicksMin();
    return ticks.now() + timing.electionTicksMin() + random.nextInt(spread + 1);
  }
}
