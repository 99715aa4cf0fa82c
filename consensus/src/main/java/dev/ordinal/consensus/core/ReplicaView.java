package dev.ordinal.consensus.core;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.List;

/**
 * A snapshot of a replica's state, for status pages and tests. {@code applied ≤ decided ≤ length}.
 *
 * @param role its role
 * @param leader the member it follows or, leading, itself; 0 if it knows none
 * @param configuration the latest configuration that it knows
 * @param promised no lower ballot will be promised or accepted
 * @param accepted the ballot in which the tail was accepted
 * @param applied everything through this slot is applied
 * @param decided everything through this slot is known to be decided
 * @param heard the highest decided slot that any peer has announced
 * @param length the last slot in the log
 * @param matched the log equals that of the leader of {@code accepted} through here; -1 before its
 *     first Sync
 * @param queuedCommands commands that wait to be logged, 0 unless leading
 * @param openGroups writes in flight
 * @param peers the other members, learners included, as the leader sees them; empty unless leading
 * @param guests non-members that fetch decided entries, as the leader sees them; empty unless
 *     leading
 */
public record ReplicaView(
    Role role,
    int leader,
    Configuration configuration,
    Ballot promised,
    Ballot accepted,
    long applied,
    long decided,
    long heard,
    long length,
    long matched,
    int queuedCommands,
    int openGroups,
    List<Peer> peers,
    List<Guest> guests) {
  public ReplicaView {
    peers = List.copyOf(peers);
    guests = List.copyOf(guests);
  }

  /** The role of a replica. */
  public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER,
    /** A learner or a guest: it has no vote. */
    LEARNER
  }

  /**
   * A member as the leader sees it.
   *
   * @param member its node ID
   * @param role its role in the configuration
   * @param matched its match index, -1 if unknown; for a learner, its decided slot
   * @param applied its last reported applied slot
   * @param silentTicks the age of the newest echoed heartbeat, or of a learner's last report
   */
  public record Peer(
      int member, Configuration.Role role, long matched, long applied, long silentTicks) {}

  /** A non-member's disk, and its last report. */
  public record Guest(
      int node, Incarnation incarnation, long decided, long applied, long silentTicks) {}
}
