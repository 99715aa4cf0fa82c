package dev.ordinal.node.enrol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VotersTest {
  private static final Set<Integer> SERVERS = Set.of(1, 2, 3, 4, 5, 6, 7);

  /** A letter for each node from 1: a voter, one that is down, a learner, or one that is behind. */
  private static List<MemberList.Member> members(String letters) {
    return IntStream.range(0, letters.length())
        .mapToObj(i ->
            new MemberList.Member(
                i + 1,
                "vd".indexOf(letters.charAt(i)) >= 0
                    ? MemberList.Role.VOTER
                    : MemberList.Role.LEARNER,
                0,
                "",
                "",
                "",
                new MemberList.Progress(0, 0, 0, "vl".indexOf(letters.charAt(i)) >= 0)))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "vl,0",
    "vlb,0",
    "vll,2",
    "vvl,3",
    "vvll,3",
    "vvbl,4",
    "vvvl,0",
    "vvvll,4",
    "vvvvvll,0"
  })
  void oneServerAtATimeIsPromotedTowardsThreeOrFiveVoters(String letters, int next) {
    assertThat(SERVERS)
        .allMatch(node -> Voters.isNext(members(letters), SERVERS, node) == (node == next));
    assertThat(Voters.areSettled(members(letters), SERVERS)).isEqualTo(next == 0);
  }

  @ParameterizedTest
  @CsvSource({
    "v,1,0",
    "vv,2,0",
    "vvv,2,0",
    "vvd,2,1",
    "vvd,3,0",
    "vvdl,1,1",
    "vvdl,4,0",
    "vvvvd,1,0",
    "vvvdd,1,2"
  })
  void aStopWaitsForTheVotersThatTheMajorityWouldLack(String letters, int node, int awaited) {
    assertThat(Voters.awaitedBy(members(letters), 1, node)).hasSize(awaited);
  }

  @Test
  void onlyAReadyServerTakesOverAVote() {
    assertThat(Voters.removal(members("vl"), SERVERS, 1)).isEqualTo(new MemberChange.Replace(1, 2));
    assertThat(Voters.removal(members("vl"), SERVERS, 2)).isEqualTo(new MemberChange.Remove(2));
    assertThat(Voters.removal(members("vvvb"), SERVERS, 1)).isEqualTo(new MemberChange.Remove(1));
    assertThat(Voters.removal(members("vvvl"), Set.of(1, 2, 3), 1))
        .isEqualTo(new MemberChange.Remove(1));
  }
}
