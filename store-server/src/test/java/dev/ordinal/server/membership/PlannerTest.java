package dev.ordinal.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Configuration.Member;
import dev.ordinal.consensus.quorum.Configuration.Role;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What a wish comes to where nodes 1 to 3 vote and node 1 leads. */
class PlannerTest {
  private static final Incarnation FRESH = new Incarnation(9, 9);

  private final Map<Integer, MembershipView.Standing> standings = new TreeMap<>();
  private final Map<Integer, MembershipView.Waiting> guests = new TreeMap<>();
  private Configuration now = Configuration.ofMajorities(1, List.of(1, 2, 3));

  PlannerTest() {
    for (int node = 1; node <= 3; node++) {
      standings.put(node, standing(100, true));
    }
  }

  @Test
  void aGuestBecomesALearnerAndThenAVoter() {
    guests.put(4, new MembershipView.Waiting(FRESH, "a:1/a:2", null));
    now = next(planner().add(4));
    assertThat(now.member(4)).isEqualTo(new Member(4, Role.LEARNER, 0, FRESH, "a:1/a:2"));
    assertThat(now.firstLeader()).isEqualTo(1);

    guests.clear();
    assertThat(planner().add(4)).isEqualTo(new MemberPlan.AlreadySo("node 4 is a learner already"));
    assertThat(refusal(planner().promote(4)))
        .as("the leader has not heard of it yet")
        .isEqualTo(MemberPlan.Reason.LEADER_IS_NEW);
    standings.put(4, standing(10, false));
    assertThat(refusal(planner().promote(4))).isEqualTo(MemberPlan.Reason.NODE_NOT_READY);
    standings.put(4, standing(100, true));
    assertThat(next(planner().promote(4)).voters()).containsExactly(1, 2, 3, 4);
  }

  @Test
  void aNodeThatNobodyHeardOfIsRefusedWithThoseThatWait() {
    guests.put(5, new MembershipView.Waiting(FRESH, "a:1/a:2", null));
    assertThat(planner().add(4))
        .isEqualTo(
            new MemberPlan.Refused(
                MemberPlan.Reason.NODE_NOT_CONNECTED,
                "node 4 is not connected to the leader, node 1; the nodes waiting to join are"
                    + " [5]: format it with --join and start it with 'ordinal server"
                    + " --address PEER/CLIENT --join HOST:PORT', then ask again"));
    assertThat(refusal(planner().replace(3, 4))).isEqualTo(MemberPlan.Reason.NODE_NOT_CONNECTED);
    assertThat(refusal(planner().promote(4))).isEqualTo(MemberPlan.Reason.NOT_A_MEMBER);
  }

  @Test
  void whoIsAliveIsReplacedByAReadyOneAndWhoIsDeadByAnyone() {
    guests.put(4, new MembershipView.Waiting(FRESH, "a:1/a:2", standing(10, false)));
    assertThat(refusal(planner().replace(3, 4))).isEqualTo(MemberPlan.Reason.NODE_NOT_READY);
    standings.put(3, standing(50, false));
    assertThat(next(planner().replace(3, 4)).voters()).containsExactly(1, 2, 4);
    assertThat(refusal(planner().replace(3, 2))).isEqualTo(MemberPlan.Reason.WRONG_ROLE);
  }

  @Test
  void anotherDiskTakesThePlaceOfALostOneUnderTheSameNumber() {
    guests.put(3, new MembershipView.Waiting(FRESH, "a:1/a:2", standing(100, true)));
    assertThat(refusal(planner().add(3))).isEqualTo(MemberPlan.Reason.OTHER_DISK);
    Configuration next = next(planner().replace(3, 3));
    assertThat(next.names(3, FRESH)).isTrue();
    assertThat(next.voters()).containsExactly(1, 2, 3);
  }

  /** Asked again after it was done, and asked before the new disk is there. */
  @Test
  void whetherALostDiskWasReplacedShowsInWhoLives() {
    assertThat(planner().replace(3, 3)).isInstanceOf(MemberPlan.AlreadySo.class);
    standings.put(3, standing(50, false));
    assertThat(refusal(planner().replace(3, 3))).isEqualTo(MemberPlan.Reason.NODE_NOT_CONNECTED);
  }

  @Test
  void aReplacementThatIsAskedForAgainIsDoneAlready() {
    assertThat(planner().replace(7, 2))
        .isEqualTo(new MemberPlan.AlreadySo("node 7 is no member, and node 2 is a voter already"));
    assertThat(refusal(planner().replace(7, 8))).isEqualTo(MemberPlan.Reason.NOT_A_MEMBER);
  }

  @Test
  void onlyAVoterThatIsReadyIsHandedTheLead() {
    Member learner = new Member(4, Role.LEARNER, 0, FRESH, "");
    List<Member> members = new ArrayList<>(now.members());
    members.add(learner);
    now = Configuration.ofMajorities(1, 0, members);
    standings.put(3, standing(50, false));
    assertThat(planner().refusalToLead(1)).isNull();
    assertThat(planner().refusalToLead(2)).isNull();
    assertThat(planner().refusalToLead(3))
        .isEqualTo(
            new MemberPlan.Refused(
                MemberPlan.Reason.NODE_NOT_READY,
                "node 3 is not ready: it is at slot 50 of 100, and was last heard 0 ms ago; wait"
                    + " until 'member list' shows it ready, then hand over"));
    assertThat(planner().refusalToLead(4))
        .isInstanceOfSatisfying(
            MemberPlan.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(MemberPlan.Reason.WRONG_ROLE));
    assertThat(planner().refusalToLead(5))
        .isInstanceOfSatisfying(
            MemberPlan.Refused.class,
            refused -> assertThat(refused.reason()).isEqualTo(MemberPlan.Reason.NOT_A_MEMBER));
  }

  @Test
  void aLeaderThatGoesIsFollowedByTheReadyVoterThatHasMost() {
    standings.put(2, standing(90, true));
    assertThat(next(planner().remove(1)).firstLeader()).isEqualTo(3);
    standings.put(3, standing(100, false));
    assertThat(next(planner().demote(1)).firstLeader()).isEqualTo(2);
    assertThat(next(planner().demote(1)).members()).hasSize(3);
  }

  @Test
  void theLastVoterStaysAndWhoIsGoneIsGone() {
    now = Configuration.ofMajorities(1, List.of(1));
    assertThat(refusal(planner().remove(1))).isEqualTo(MemberPlan.Reason.LAST_VOTER);
    assertThat(refusal(planner().demote(1))).isEqualTo(MemberPlan.Reason.LAST_VOTER);
    assertThat(planner().remove(7))
        .isEqualTo(new MemberPlan.AlreadySo("node 7 is no member; they are [1]"));
  }

  @Test
  void thereAreNoMoreVotersThanAllowed() {
    List<Member> members = new ArrayList<>();
    for (int node = 1; node <= 8; node++) {
      Role role = node < 8 ? Role.VOTER : Role.LEARNER;
      members.add(new Member(node, role, 0, new Incarnation(0, node), ""));
    }
    now = Configuration.ofMajorities(1, 0, members);
    assertThat(refusal(planner().promote(8))).isEqualTo(MemberPlan.Reason.TOO_MANY_MEMBERS);
  }

  @Test
  void theSuccessorIsAReadyVoterOfTheHighestPriorityAndThenTheFurthest() {
    standings.put(2, standing(99, true));
    assertThat(planner().successor()).hasValue(3);

    now =
        Configuration.ofMajorities(
            1,
            0,
            List.of(
                new Member(1, Role.VOTER, 9, new Incarnation(0, 1), ""),
                new Member(2, Role.VOTER, 1, new Incarnation(0, 2), ""),
                new Member(3, Role.VOTER, 0, new Incarnation(0, 3), ""),
                new Member(4, Role.LEARNER, 0, new Incarnation(0, 4), "")));
    standings.put(4, standing(100, true));
    assertThat(planner().successor()).hasValue(2);
    standings.put(2, standing(99, false));
    assertThat(planner().successor()).hasValue(3);
    standings.put(3, standing(100, false));
    assertThat(planner().successor()).isEmpty();
  }

  private MemberPlanner planner() {
    return new MemberPlanner(view());
  }

  private MembershipView view() {
    return new MembershipView(1, now, 100, standings, guests);
  }

  private Configuration next(MemberPlan plan) {
    return ((MemberPlan.Next) plan).configuration();
  }

  private MemberPlan.Reason refusal(MemberPlan plan) {
    return ((MemberPlan.Refused) plan).reason();
  }

  private static MembershipView.Standing standing(long matched, boolean ready) {
    MembershipView.Health health =
        ready ? MembershipView.Health.READY : MembershipView.Health.NOT_READY;
    return new MembershipView.Standing(matched, matched, 0, health);
  }
}
