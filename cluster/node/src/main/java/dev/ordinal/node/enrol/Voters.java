package dev.ordinal.node.enrol;

import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import java.util.List;
import java.util.Set;

/** Decides which servers vote. An even number of voters survives no more failures than one less. */
public final class Voters {
  private static final int MAX = 5;

  private Voters() {}

  /** Whether {@code node} should vote next. Only the members among {@code servers} may. */
  static boolean isNext(List<MemberList.Member> members, Set<Integer> servers, int node) {
    long voters = members.stream().filter(Voters::votes).count();
    List<Integer> ready = candidates(members, servers);
    return voters < MAX && ready.size() >= (voters % 2 == 0 ? 1 : 2) && ready.getFirst() == node;
  }

  /** Whether none of {@code servers} is about to get a vote. */
  public static boolean areSettled(List<MemberList.Member> members, Set<Integer> servers) {
    return servers.stream().noneMatch(node -> isNext(members, servers, node));
  }

  /** The change that removes {@code node}. A ready learner among {@code servers} takes its vote. */
  static MemberChange removal(List<MemberList.Member> members, Set<Integer> servers, int node) {
    List<Integer> ready = candidates(members, servers);
    boolean isVoter = members.stream().anyMatch(each -> each.node() == node && votes(each));
    return isVoter && !ready.isEmpty()
        ? new MemberChange.Replace(node, ready.getFirst())
        : new MemberChange.Remove(node);
  }

  /**
   * The voters that are not ready, if a stop of {@code node} would leave no majority. Of fewer than
   * three voters each stop does, so that alone is no reason to wait.
   */
  public static List<Integer> awaitedBy(List<MemberList.Member> members, int leader, int node) {
    List<MemberList.Member> voters = members.stream().filter(Voters::votes).toList();
    List<MemberList.Member> others = voters.stream().filter(each -> each.node() != node).toList();
    List<Integer> absent =
        others.stream()
            .filter(each -> each.node() != leader && !isReady(each))
            .map(MemberList.Member::node)
            .toList();
    return others.size() - absent.size() > voters.size() / 2 ? List.of() : absent;
  }

  /** How many of these many servers can be a majority. One of an even number may have no vote. */
  static int smallestMajority(int servers) {
    return (Math.min(servers, MAX) + 1) / 2;
  }

  private static List<Integer> candidates(List<MemberList.Member> members, Set<Integer> servers) {
    return members.stream()
        .filter(each -> !votes(each) && isReady(each))
        .map(MemberList.Member::node)
        .filter(servers::contains)
        .sorted()
        .toList();
  }

  public static boolean votes(MemberList.Member member) {
    return member.role() == MemberList.Role.VOTER;
  }

  public static boolean isReady(MemberList.Member member) {
    return member.progress() != null && member.progress().ready();
  }
}
