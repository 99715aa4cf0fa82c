package dev.ordinal.chaos;

import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.admin.MemberList.Role;
import org.jspecify.annotations.Nullable;

/**
 * The ways to change a store's members, as {@code ./ordinal} is asked for them, in an order that
 * ends where it began: nodes 4 and 5 wait; one becomes a member and leads, the other takes its
 * place and goes.
 */
enum Step {
  ADD("member add 4", 4, Role.LEARNER),
  PROMOTE("member promote 4", 4, Role.VOTER),
  TRANSFER("member transfer 4", 4, Role.VOTER),
  REPLACE("member replace 4 5", 5, Role.VOTER),
  REMOVE("member remove 5", 5, null);

  private final String words;
  private final int node;
  private final @Nullable Role after;

  /**
   * @param node who comes, goes or shall lead
   * @param after what it is then; null: no member
   */
  Step(String words, int node, @Nullable Role after) {
    this.words = words;
    this.node = node;
    this.after = after;
  }

  String words() {
    return words;
  }

  int node() {
    return node;
  }

  boolean isDone(MemberList list) {
    @Nullable Role role = null;
    for (MemberList.Member member : list.members()) {
      role = member.node() == node ? member.role() : role;
    }
    return role == after && (this != TRANSFER || list.leader() == node);
  }
}
