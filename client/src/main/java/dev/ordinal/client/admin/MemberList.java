package dev.ordinal.client.admin;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The members of a store, and the nodes that wait to join.
 *
 * @param cluster the cluster ID, with which a new node is formatted
 * @param configuration the number of the current configuration
 * @param leader the node that leads; 0 if none is known
 * @param byLeader whether the leader answered; other replicas do not know the members' progress
 * @param decidedSlot everything through here is decided
 */
public record MemberList(
    String cluster,
    long configuration,
    int leader,
    boolean byLeader,
    long decidedSlot,
    List<Member> members,
    List<Guest> guests) {
  public MemberList {
    members = List.copyOf(members);
    guests = List.copyOf(guests);
  }

  /** The role of a member. */
  public enum Role {
    VOTER,
    LEARNER,
    /** A role that this client is too old to know. */
    UNRECOGNIZED
  }

  /**
   * A member.
   *
   * @param incarnation the ID of the node's disk
   * @param address host:port for clients; empty if unknown
   * @param progress null: unknown
   */
  public record Member(
      int node,
      Role role,
      int priority,
      String incarnation,
      String address,
      String peerAddress,
      @Nullable Progress progress) {}

  /**
   * A node that is not a member: it waits to be added, or was removed.
   *
   * @param address empty if it is admitted and not connected
   * @param certificateName empty: none
   * @param awaitsAdmission whether it gets no data until an administrator admits it
   */
  public record Guest(
      int node,
      String incarnation,
      String address,
      String peerAddress,
      @Nullable Progress progress,
      String certificateName,
      boolean awaitsAdmission) {}

  /**
   * The replication progress of a node.
   *
   * @param ready whether it is live and lags by at most one window of slots
   */
  public record Progress(long matchedSlot, long appliedSlot, long silentMillis, boolean ready) {}
}
