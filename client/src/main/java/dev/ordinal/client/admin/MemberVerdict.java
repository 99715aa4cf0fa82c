package dev.ordinal.client.admin;

import java.util.List;

/**
 * The result of a membership change, or of its dry run.
 *
 * @param unchanged the members were already as requested; {@code why} explains it
 * @param configuration the number of the configuration that is in force, or would be
 * @param firstLeader the voter that leads it first
 * @param deciding the size of a deciding quorum
 * @param notReady voters that are down or lag
 */
public record MemberVerdict(
    boolean unchanged,
    String why,
    long configuration,
    List<Integer> voters,
    List<Integer> learners,
    int firstLeader,
    int deciding,
    List<Integer> notReady) {
  public MemberVerdict {
    voters = List.copyOf(voters);
    learners = List.copyOf(learners);
    notReady = List.copyOf(notReady);
  }
}
