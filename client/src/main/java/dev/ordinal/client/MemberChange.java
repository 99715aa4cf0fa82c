package dev.ordinal.client;

import org.jspecify.annotations.Nullable;

/** A change of the members; each is one step. */
public sealed interface MemberChange {
  /**
   * The node that waits as {@code node} becomes a learner.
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
   * {@code with}, who waits or learns, takes the place of {@code node}; the same number: another
   * disk takes the place of a lost one.
   *
   * @param certificateName the name that {@code with} must have; null accepts any
   */
  record Replace(int node, int with, @Nullable String certificateName) implements MemberChange {
    /** With any certificate name. */
    public Replace(int node, int with) {
      this(node, with, null);
    }
  }

  record Remove(int node) implements MemberChange {}

  /** A leader hands over to a voter of a higher priority. */
  record SetPriority(int node, int priority) implements MemberChange {}
}
