package dev.ordinal.client.admin;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Optional;

/**
 * The status that a replica reports.
 *
 * @param leader the node that leads as far as it knows; 0 if it knows none
 * @param leaderAddress host:port of that node; empty if it knows none
 * @param current the last order ID applied
 * @param floor the oldest order ID that can be read
 * @param digest the journal's digest at {@code current}, or at the requested order ID
 * @param featureLevel the oldest version of Ordinal that can serve this store, such as {@code 0.9}
 * @param lastBackup empty if none was made
 */
public record ReplicaStatus(
    int node,
    Role role,
    int leader,
    String leaderAddress,
    String ballot,
    long cluster,
    HistoryId history,
    OrderId current,
    OrderId floor,
    Value digest,
    Log log,
    List<Member> members,
    Figures figures,
    String featureLevel,
    StoreSpace space,
    Optional<BackupStatus> lastBackup,
    CommitTimes commitTimes) {
  public ReplicaStatus {
    members = List.copyOf(members);
  }

  /** A replica's role in consensus. */
  public enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER,
    LEARNER,
    /** A role that this client is too old to know. */
    UNRECOGNIZED
  }

  /**
   * The replica's log: its last slot, the last decided and applied slots, the slot through which it
   * is compacted, and its approximate size on disk.
   */
  public record Log(long length, long decidedSlot, long appliedSlot, long base, long diskBytes) {}

  /** A member of the present configuration. */
  public record Member(int node, String address, String peerAddress) {}

  /**
   * Counts since the process started.
   *
   * @param refused transactions refused when they were applied
   * @param refusedAtDoor transactions refused by the leader's precheck, before the log
   */
  public record Figures(
      long committed,
      long refused,
      long refusedAtDoor,
      long batches,
      long logSyncs,
      long logBytes,
      long leaderChanges,
      long cpuMicros,
      long residentBytes,
      long uptimeMillis) {}
}
