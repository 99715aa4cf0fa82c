package dev.ordinal.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Members 1 to 3, of which 1 and 2 are bound to a name. */
class NodePolicyTest {
  private static final Incarnation NEW_DISK = new Incarnation(-1, -1);
  private static final Configuration THREE = members(3);
  private static final Roster BOUND = new Roster(Map.of(1, "one", 2, "two"), Map.of());

  private static Incarnation disk(int node) {
    return new Incarnation(0, node);
  }

  private static Configuration members(int count) {
    return Configuration.ofMajorities(
        1,
        0,
        IntStream.rangeClosed(1, count)
            .mapToObj(n -> new Configuration.Member(n, Configuration.Role.VOTER, 0, disk(n), ""))
            .toList());
  }

  private static @Nullable String objection(Roster roster, Claim claim) {
    return new NodePolicy(true, true, roster, Set.of()).objection(claim, THREE);
  }

  @Test
  void aNumberNeedsItsNameWithAnyDisk() {
    for (Incarnation disk : Set.of(disk(2), NEW_DISK)) {
      assertThat(objection(BOUND, new Claim(2, disk, "two"))).isNull();
      assertThat(objection(BOUND, new Claim(2, disk, "one"))).contains("is bound to 'two'");
      assertThat(objection(BOUND, new Claim(2, disk, ""))).contains("shows no certificate");
    }
  }

  @Test
  void aNumberWithoutANameNeedsItsDisk() {
    assertThat(objection(BOUND, new Claim(3, disk(3), "any"))).isNull();
    assertThat(objection(BOUND, new Claim(3, NEW_DISK, "any"))).contains("member replace 3 3");
  }

  @Test
  void anAdmissionIsForOneNumberDiskAndName() {
    Claim four = new Claim(4, disk(4), "two");
    assertThat(objection(BOUND, four)).contains("member add 4");
    Roster admitted = BOUND.admitting(four);
    assertThat(objection(admitted, four)).isNull();
    assertThat(objection(admitted, new Claim(4, NEW_DISK, "two"))).isNotNull();
    assertThat(objection(admitted, new Claim(4, disk(4), "web"))).isNotNull();
    assertThat(objection(admitted, new Claim(5, disk(4), "two"))).isNotNull();
    assertThat(objection(admitted.dismissing(4), four)).isNotNull();
  }

  @Test
  void aReplicaWithoutTlsJudgesByNumbers() {
    NodePolicy plaintext = new NodePolicy(true, false, BOUND, Set.of());
    assertThat(plaintext.objection(new Claim(2, NEW_DISK, ""), THREE)).isNull();
    assertThat(plaintext.objection(new Claim(4, NEW_DISK, ""), THREE)).isNotNull();
  }

  @Test
  void withoutRulesOrWithATrustedNameEveryNumberIsLetIn() {
    Claim stranger = new Claim(9, NEW_DISK, "nine");
    assertThat(NodePolicy.OPEN.objection(stranger, THREE)).isNull();
    assertThat(new NodePolicy(true, true, BOUND, Set.of("nine")).objection(stranger, THREE))
        .isNull();
  }

  @Test
  void theRosterFollowsTheMembers() {
    Map<Integer, String> shown = Map.of(1, "other", 2, "trusted", 3, "three");
    Roster roster = BOUND.admitting(new Claim(4, disk(4), "four"));

    assertThat(roster.following(members(4), shown, Set.of("trusted")))
        .isEqualTo(new Roster(Map.of(1, "one", 2, "trusted", 3, "three", 4, "four"), Map.of()));
    assertThat(roster.following(members(1), shown, Set.of()))
        .isEqualTo(new Roster(Map.of(), roster.guests()));
  }
}
