package dev.ordinal.client.admin;

import dev.ordinal.client.OrdinalException;

/**
 * Lists and changes the replicas of a store, for operators. Every change is one atomic
 * reconfiguration. Changes are idempotent, so the client retries a call whose answer was lost.
 */
public interface Membership {
  /** The members and waiting nodes, as the leader sees them, or any replica if none leads. */
  MemberList list();

  /**
   * Applies {@code change}, and returns when it is decided.
   *
   * @throws OrdinalException with {@link OrdinalException.Kind#REFUSED} if it is not possible; the
   *     message says why, and what to do
   */
  MemberVerdict change(MemberChange change);

  /** A dry run of {@link #change}. */
  MemberVerdict tryOut(MemberChange change);

  /** Transfers leadership to the voter {@code node}, and returns when it has taken over. */
  void transferLeadership(int node);
}
