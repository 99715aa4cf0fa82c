package dev.ordinal.server.membership;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Configuration.Member;
import dev.ordinal.consensus.quorum.Configuration.Role;
import dev.ordinal.server.membership.MemberPlan.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Turns a requested membership change into the next configuration. Consensus checks separately,
 * when it proposes the change, that the next configuration has a live quorum.
 */
public final class MemberPlanner {
  private final MembershipView view;
  private final Configuration now;

  public MemberPlanner(MembershipView view) {
    this.view = view;
    this.now = view.now();
  }

  /** Why {@code node} cannot become the leader; null if it can. */
  public MemberPlan.@Nullable Refused refusalToLead(int node) {
    Member member = now.member(node);
    if (member == null) {
      return notAMember(node);
    }
    if (member.role() != Role.VOTER) {
      return new MemberPlan.Refused(
          Reason.WRONG_ROLE,
          "node %d is a learner, and only voters lead: 'member promote %d' makes it one"
              .formatted(node, node));
    }
    return view.isReady(member) ? null : notReady(member, "hand over");
  }

  /** The ready voter that should follow the leader: by priority, and then by progress. */
  public OptionalInt successor() {
    return now.members().stream()
        .filter(member -> member.node() != view.leader() && refusalToLead(member.node()) == null)
        .max(
            Comparator.comparingInt(Member::priority)
                .thenComparingLong(member -> view.standing(member).matched())
                .thenComparingLong(member -> -view.standing(member).silentMillis()))
        .stream()
        .mapToInt(Member::node)
        .findFirst();
  }

  /** A guest becomes a learner. */
  public MemberPlan add(int node) {
    MembershipView.Waiting guest = view.guests().get(node);
    Member present = now.member(node);
    if (present != null) {
      if (guest == null) {
        return new MemberPlan.AlreadySo("node %d is a %s already".formatted(node, name(present)));
      }
      return new MemberPlan.Refused(
          Reason.OTHER_DISK,
          "node %d is a %s with disk %s; disk %s waits under its number: 'member replace %d %d'"
                  .formatted(
                      node, name(present), present.incarnation(), guest.incarnation(), node, node)
              + " replaces the old disk with it");
    }
    if (guest == null) {
      return notConnected(node);
    }
    if (now.members().size() == Configuration.MEMBERS_MAX) {
      return new MemberPlan.Refused(
          Reason.TOO_MANY_MEMBERS,
          "there are %d members, and no more are allowed: remove one first"
              .formatted(Configuration.MEMBERS_MAX));
    }
    return next(null, new Member(node, Role.LEARNER, 0, guest.incarnation(), guest.address()));
  }

  /** A learner becomes a voter. */
  public MemberPlan promote(int node) {
    Member member = now.member(node);
    if (member == null) {
      return notAMember(node);
    }
    if (member.role() == Role.VOTER) {
      return new MemberPlan.AlreadySo("node %d is a voter already".formatted(node));
    }
    if (now.voters().size() == Configuration.VOTERS_MAX) {
      return new MemberPlan.Refused(
          Reason.TOO_MANY_MEMBERS,
          "there are %d voters, and no more are allowed: remove or demote one first"
              .formatted(Configuration.VOTERS_MAX));
    }
    return view.isReady(member)
        ? next(member, member.withRole(Role.VOTER))
        : notReady(member, "promote it");
  }

  /** A voter becomes a learner. */
  public MemberPlan demote(int node) {
    Member member = now.member(node);
    if (member == null) {
      return notAMember(node);
    }
    if (member.role() == Role.LEARNER) {
      return new MemberPlan.AlreadySo("node %d is a learner already".formatted(node));
    }
    return isLastVoter(member) ? lastVoter(node) : next(member, member.withRole(Role.LEARNER));
  }

  /**
   * {@code with}, a guest or a learner, takes the place of {@code node}, with its role and
   * priority. Both may be one number: then another disk takes the place of the one that votes.
   */
  public MemberPlan replace(int node, int with) {
    Member old = now.member(node);
    Member successor = now.member(with);
    MembershipView.Waiting guest = view.guests().get(with);
    if (old == null) {
      return successor != null
          ? new MemberPlan.AlreadySo(
              "node %d is no member, and node %d is a %s already"
                  .formatted(node, with, name(successor)))
          : notAMember(node);
    }
    if (node == with && guest == null) {
      return view.isReady(old)
          ? new MemberPlan.AlreadySo("node %d is healthy and still has its disk".formatted(node))
          : notConnected(node);
    }
    if (successor != null && node != with && guest != null) {
      return new MemberPlan.Refused(
          Reason.OTHER_DISK,
          "node %d is a member, and another disk waits under its number: choose a free number"
              .formatted(with));
    }
    if (successor != null && node != with && successor.role() == Role.VOTER) {
      return new MemberPlan.Refused(
          Reason.WRONG_ROLE,
          ("node %d is a voter itself: 'member remove %d' removes the other without a"
                  + " replacement")
              .formatted(with, node));
    }
    Member fresh;
    if (guest != null) {
      fresh = new Member(with, old.role(), old.priority(), guest.incarnation(), guest.address());
    } else if (successor != null) {
      fresh =
          new Member(
              with, old.role(), old.priority(), successor.incarnation(), successor.address());
    } else {
      return notConnected(with);
    }
    if (fresh.role() == Role.VOTER && lives(old) && !view.isReady(fresh)) {
      return notReady(fresh, "let it replace node %d, which is still running".formatted(node));
    }
    return next(old, fresh);
  }

  private boolean lives(Member member) {
    return view.health(member) != MembershipView.Health.NOT_READY;
  }

  public MemberPlan remove(int node) {
    Member member = now.member(node);
    if (member == null) {
      return new MemberPlan.AlreadySo(
          "node %d is no member; they are %s".formatted(node, now.nodes()));
    }
    return isLastVoter(member) ? lastVoter(node) : next(member, null);
  }

  public MemberPlan prioritize(int node, int priority) {
    Member member = now.member(node);
    if (member == null) {
      return notAMember(node);
    }
    if (member.priority() == priority) {
      return new MemberPlan.AlreadySo("node %d has priority %d already".formatted(node, priority));
    }
    return next(
        member, new Member(node, member.role(), priority, member.incarnation(), member.address()));
  }

  /** Replaces {@code old} with {@code fresh}. Either may be null. */
  private MemberPlan next(@Nullable Member old, @Nullable Member fresh) {
    List<Member> members = new ArrayList<>(now.members());
    members.removeIf(member ->
        (old != null && member.node() == old.node())
            || (fresh != null && member.node() == fresh.node()));
    if (fresh != null) {
      members.add(fresh);
    }
    return new MemberPlan.Next(
        Configuration.ofMajorities(now.number() + 1, firstLeader(members), members));
  }

  /**
   * The current leader if it stays a voter. Otherwise the best voter by readiness, priority and log
   * length.
   */
  private int firstLeader(List<Member> members) {
    List<Member> voters = members.stream().filter(member -> member.role() == Role.VOTER).toList();
    for (Member voter : voters) {
      if (voter.node() == view.leader() && now.names(voter.node(), voter.incarnation())) {
        return voter.node();
      }
    }
    Comparator<Member> best =
        Comparator.comparing(view::isReady)
            .thenComparingInt(Member::priority)
            .thenComparingLong(voter -> view.standing(voter).matched());
    return voters.stream().max(best).orElseThrow().node();
  }

  private boolean isLastVoter(Member member) {
    return now.voters().equals(List.of(member.node()));
  }

  private static String name(Member member) {
    return member.role().name().toLowerCase(Locale.ROOT);
  }

  private MemberPlan.Refused notConnected(int node) {
    return new MemberPlan.Refused(
        Reason.NODE_NOT_CONNECTED,
        ("node %d is not connected to the leader, node %d; the nodes waiting to join"
                    + " are %s: format it with")
                .formatted(node, view.leader(), view.guests().keySet())
            + " --join and start it with 'ordinal server --address PEER/CLIENT --join HOST:PORT',"
            + " then ask again");
  }

  private MemberPlan.Refused notAMember(int node) {
    return new MemberPlan.Refused(
        Reason.NOT_A_MEMBER, "node %d is no member; they are %s".formatted(node, now.nodes()));
  }

  private MemberPlan.Refused notReady(Member member, String wish) {
    MembershipView.Standing standing = view.standing(member);
    if (standing.health() == MembershipView.Health.UNHEARD) {
      return new MemberPlan.Refused(
          Reason.LEADER_IS_NEW,
          "node %d has not reported its progress to the leader, node %d; try again"
              .formatted(member.node(), view.leader()));
    }
    return new MemberPlan.Refused(
        Reason.NODE_NOT_READY,
        "node %d is not ready: it is at slot %d of %d, and was last heard %d ms ago; wait until"
                .formatted(
                    member.node(), standing.matched(), view.decided(), standing.silentMillis())
            + " 'member list' shows it ready, then "
            + wish);
  }

  private static MemberPlan.Refused lastVoter(int node) {
    return new MemberPlan.Refused(
        Reason.LAST_VOTER,
        "node %d is the only voter: promote a learner or replace this node first".formatted(node));
  }
}
