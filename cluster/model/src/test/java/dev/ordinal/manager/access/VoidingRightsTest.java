package dev.ordinal.manager.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VoidingRightsTest {
  private final VoidingRights rules = new VoidingRights();

  VoidingRightsTest() {
    rules.addGrant("ml", "write", ClusterRight.TEAM.prefix("default/ml"));
    rules.addMember("ml", "ci");
    rules.addMember("old", "ci");
    rules.addGrant("others", "admin", "");
  }

  @ParameterizedTest
  @CsvSource({
    "write, ecs/rights/cluster/default/, --write-cluster default",
    "read, ecs/rights/cluster/, --read-cluster '*'",
    "allocate, ecs/rights/cluster/, --read-cluster '*'",
    "write, ecs/rights/exec/def, --exec 'def*'",
    "write, ecs/rights/family/, --write-family '*'",
    "write, ecs/submitted/, --write ecs/submitted/",
    "admin, '', --admin ''"
  })
  void eachIsNamedWithItsCommand(String right, String prefix, String option) {
    rules.addGrant("old", right, prefix);
    assertThat(rules.ofRole("ml"))
        .singleElement()
        .asString()
        .contains(option, "ordinal access revoke old --from ci");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"ecs/rights/cluster/other/", "ecs/rights/family/ml-", "ecs/user/ml/", "shop/"})
  void otherRightsAreNot(String prefix) {
    rules.addGrant("old", "write", prefix);
    assertThat(rules.ofRole("ml")).isEmpty();
  }

  @Test
  void theMemberKeepsTheRoleOfItsTeam() {
    rules.addGrant("ml", "write", "ecs/");
    assertThat(rules.ofRole("ml")).singleElement().asString().contains("revoke ml --write ecs/");
  }
}
