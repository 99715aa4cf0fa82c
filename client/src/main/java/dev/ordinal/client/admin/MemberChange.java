package dev.ordinal.client.admin;

import org.jspecify.annotations.Nullable;

/** A membership change. Each is one atomic step. */
public sealed interface MemberChange {
  /**
   * Adds the waiting node {@code node} as a learner.
   *
   * @param certificateName the name that the node must have, as {@link MemberList} shows it; null
   *     accepts any
   */
  record Add(int node, @Nullable String certificateName) implements MemberChange {
    /** With any certificate name. */
    public Add(int node) {
      this(node, null);
    }
  }

  /** A learner that is ready becomes a voter. */
  record Promote(int node) implements MemberChange {}

  /** A voter becomes a learner. */
  record Demote(int node) implements MemberChange {}

  /**
   * Replaces {@code node} with {@code with}, a waiting node or a learner. If both IDs are equal, a
   * new disk replaces a lost one.
   *
   * @param certificateName the name that {@code with} must have; null accepts any
   */
  record Replace(int node, int with, @Nullable String certificateName) implements MemberChange {
    /** With any certificate name. */
    public Replace(int node, int with) {
      this(node, with, null);
    }
  }

  /** Removes a voter or a learner. */
  record Remove(int node) implements MemberChange {}

  /** Sets a voter's priority. A leader transfers leadership to a voter with a higher one. */
  record SetPriority(int node, int priority) implements MemberChange {}
}
