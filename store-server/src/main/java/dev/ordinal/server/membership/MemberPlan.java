package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Configuration;

/** The result of planning a membership change. */
public sealed interface MemberPlan {
  /**
   * The configuration to propose as a stop-sign. Consensus still checks that it has a live quorum.
   */
  record Next(Configuration configuration) implements MemberPlan {}

  /** Nothing to do: the change was already made, perhaps by a request whose reply was lost. */
  record AlreadySo(String why) implements MemberPlan {}

  /** The change is not allowed. {@code message} says why, and what to do. */
  record Refused(Reason reason, String message) implements MemberPlan {}

  /** Machine-readable reasons for a refusal. */
  enum Reason {
    /** The new leader does not know the node's progress yet. A retry will soon succeed. */
    LEADER_IS_NEW,
    /** The node has not said hello to the leader, so its disk and address are not known. */
    NODE_NOT_CONNECTED,
    NOT_A_MEMBER,
    /** The node is a member in another role than the change starts from. */
    WRONG_ROLE,
    /** A node with this ID is connected, but with another disk than the member's. */
    OTHER_DISK,
    /** It would count as a voter, and has not caught up. */
    NODE_NOT_READY,
    /** The change would leave no voter. */
    LAST_VOTER,
    TOO_MANY_MEMBERS
  }
}
