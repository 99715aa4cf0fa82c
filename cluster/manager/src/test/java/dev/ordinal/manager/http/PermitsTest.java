package dev.ordinal.manager.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.AccessRule;
import dev.ordinal.client.AccessRule.Right;
import dev.ordinal.client.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    assertThat(List.of("ann", "bob")).allMatch(who -> Permits.allow(RULES, who, true));
    assertThat(Permits.allow(RULES, "eve", false)).isTrue();
    assertThat(Permits.allow(RULES, "eve", true)).isFalse();
    assertThat(List.of("zoe", "stranger")).noneMatch(who -> Permits.allow(RULES, who, false));
  }

  @Test
  void aWebhookIsChangedWhateverOperationAHeaderNames() {
    Map<String, List<String>> headers = Map.of("x-amz-target", List.of("any.DescribeClusters"));
    SignedRequest put = new SignedRequest("PUT", "/webhooks/audit", headers, "");
    assertThat(ApiHandler.changes(put, true)).isTrue();
    assertThat(ApiHandler.changes(put, false)).isFalse();
  }

  @Test
  void whereNoRightsAreJudgedEveryAccessKeyMayDoEverything() {
    List<AccessRule> open = new ArrayList<>(RULES);
    open.remove(new AccessRule.Enforced());
    assertThat(Permits.allow(open, "stranger", true)).isTrue();
  }

  @Test
  void whatEverybodyMayDoEveryAccessKeyMay() {
    List<AccessRule> open = new ArrayList<>(RULES);
    open.add(new AccessRule.Member("look", "*"));
    assertThat(Permits.allow(open, "stranger", false)).isTrue();
  }
}
