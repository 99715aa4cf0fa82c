package dev.ordinal.manager.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.GrantedRights;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the owner of an access key may do by the rules of the store. */
class PermitsTest {
  private static final List<AccessRule> RULES =
      List.of(
          new AccessRule.Enforced(),
          new AccessRule.Grant("root", Right.ADMIN, null),
          new AccessRule.Member("root", "ann"),
          new AccessRule.Grant("dev", Right.WRITE, Key.of("ecs/")),
          new AccessRule.Member("dev", "bob"),
          new AccessRule.Grant("look", Right.READ, Key.of("e")),
          new AccessRule.Member("look", "eve"),
          new AccessRule.Grant("part", Right.WRITE, Key.of("ecs/tasks/")),
          new AccessRule.Member("part", "zoe"));

  @Test
  void anAccessKeyHasTheRightsOfItsIdentityToTheKeysOfClusters() {
    assertThat(List.of("ann", "bob")).allMatch(who -> GrantedRights.of(RULES, who).hasAll(true));
    assertThat(GrantedRights.of(RULES, "eve").hasAll(false)).isTrue();
    assertThat(GrantedRights.of(RULES, "eve").hasAll(true)).isFalse();
    assertThat(List.of("zoe", "stranger"))
        .noneMatch(who -> GrantedRights.of(RULES, who).hasAll(false));
  }

  @Test
  void aRightOnANameCoversLongerNamesOnlyWithAStar() {
    Rights rights = granted(ClusterRight.EXEC.prefix("shop"), ClusterRight.EXEC.prefix("dev-*"));
    assertThat(List.of("shop", "dev-1")).allMatch(name -> rights.has(ClusterRight.EXEC, name));
    assertThat(List.of("shop2", "sho", "dev"))
        .noneMatch(name -> rights.has(ClusterRight.EXEC, name));
    assertThat(rights.has(ClusterRight.READ_CLUSTER, "shop")).isFalse();
  }

  @Test
  void anAgentNeedsOnlyTheRightForItsCluster() {
    String own = ClusterRight.AGENT.prefix("shop");
    assertThat(granted(own, "app/").exceedsAgentOf("shop")).isFalse();
    assertThat(List.of("ecs/", ClusterRight.AGENT.prefix("*"), ClusterRight.EXEC.prefix("shop")))
        .allMatch(more -> granted(own, more).exceedsAgentOf("shop"));
  }

  private static Rights granted(String... prefixes) {
    return new Rights("ann", List.of(prefixes), List.of(prefixes));
  }

  @Test
  void whereNoRightsAreJudgedEveryAccessKeyMayDoEverything() {
    List<AccessRule> open = new ArrayList<>(RULES);
    open.remove(new AccessRule.Enforced());
    assertThat(GrantedRights.of(open, "stranger").hasAll(true)).isTrue();
  }

  @Test
  void whatEverybodyMayDoEveryAccessKeyMay() {
    List<AccessRule> open = new ArrayList<>(RULES);
    open.add(new AccessRule.Member("look", "*"));
    assertThat(GrantedRights.of(open, "stranger").hasAll(false)).isTrue();
  }
}
