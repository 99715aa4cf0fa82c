package dev.ordinal.consensus.core;

/**
 * The heartbeat interval, election timeouts and retry interval, in ticks.
 *
 * @param heartbeatTicks between two heartbeats of a leader
 * @param electionTicksMin the silence after which a leader counts as lost and pre-votes are granted
 * @param electionTicksMax the upper end of the randomised election timeout. It is also the unit of
 *     a leader's timeouts, which grow with the time that the group's disks need
 * @param retryTicks before an unanswered request is repeated; doubles up to {@code
 *     electionTicksMax} while there is no progress
 * @param heldMicros the leader lease: how long after a leader's message a follower elects nobody
 *     else, by its own clock; 0 disables leases
 */
public record Timing(
    int heartbeatTicks,
    int electionTicksMin,
    int electionTicksMax,
    int retryTicks,
    long heldMicros) {
  /**
   * For ticks of 10 ms: a silent leader is replaced after about half a second, and a pause of 350
   * ms (a full garbage collection on a small, busy machine) causes no election.
   */
  public static final Timing DEFAULT = new Timing(5, 40, 80, 10, 0);

  public Timing {
    if (heartbeatTicks < 1 || heartbeatTicks * 2 >= electionTicksMin) {
      throw new IllegalArgumentException(
          "heartbeatTicks must be at least 1 and less than half of electionTicksMin %d, was %d"
              .formatted(electionTicksMin, heartbeatTicks));
    }
    if (electionTicksMin >= electionTicksMax) {
      throw new IllegalArgumentException(
          "electionTicksMin must be below electionTicksMax %d to spread elections, was %d"
              .formatted(electionTicksMax, electionTicksMin));
    }
    if (retryTicks < 1 || retryTicks > electionTicksMax) {
      throw new IllegalArgumentException(
          "retryTicks must be 1 to electionTicksMax %d, was %d"
              .formatted(electionTicksMax, retryTicks));
    }
  }

  /**
   * Enables leader leases, for ticks of {@code tickMicros}. The lease is two ticks shorter than the
   * election timeout: the first tick may come at once, and a tick after a late one may come early.
   */
  public Timing withLeases(long tickMicros) {
    return new Timing(
        heartbeatTicks,
        electionTicksMin,
        electionTicksMax,
        retryTicks,
        (electionTicksMin - 2) * tickMicros);
  }

  boolean hasLeases() {
    return heldMicros > 0;
  }
}
