package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Key;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RemainingRightsTest {
  private static final Rule OPS_WRITE = grant("ops", Right.WRITE, "app/");
  private static final Rule ANN_IN_OPS = new Rule.Member("ops", "ann");

  private static Rule grant(String role, Right right, String prefix) {
    return new Rule.Grant(role, right, Key.of(prefix));
  }

  private static Map<Rule, String> rows(Rule... rules) {
    Map<Rule, String> rows = new LinkedHashMap<>();
    List.of(rules).forEach(rule -> rows.put(rule, ""));
    return rows;
  }

  private static List<String> revoking(Rule removed, Rule... present) {
    return RemainingRights.after(new RuleChange(rows(present), Map.of(), Set.of(removed)), 9);
  }

  @Test
  void aShorterPrefixKeepsTheRight() {
    assertThat(revoking(grant("ops", Right.WRITE, "app/secret/"), OPS_WRITE))
        .containsExactly("role ops may still write app/secret/*, because it may write app/*");
  }

  @Test
  void aStrongerRightKeepsTheRight() {
    Rule read = grant("ops", Right.READ, "app/");
    assertThat(revoking(read, read, OPS_WRITE))
        .containsExactly("role ops may still read app/*, because it may write app/*");
    assertThat(revoking(OPS_WRITE, OPS_WRITE, grant("ops", Right.ADMIN, "")))
        .containsExactly("role ops may still write app/*, because it may administer all keys");
  }

  @Test
  void anotherRoleKeepsTheRight() {
    Rule[] rules = {
      OPS_WRITE, ANN_IN_OPS, grant("dev", Right.WRITE, "a"), new Rule.Member("dev", "ann")
    };
    String why = "ann may still write app/*, because ann has role dev, which may write a*";
    assertThat(revoking(ANN_IN_OPS, rules)).containsExactly(why);
    assertThat(revoking(OPS_WRITE, rules)).containsExactly(why);
  }

  @Test
  void everybodyKeepsTheRight() {
    assertThat(revoking(ANN_IN_OPS, OPS_WRITE, ANN_IN_OPS, new Rule.Member("ops", "*")))
        .containsExactly("ann still has role ops, because '*' (everybody) has it");
    Rule all = grant("all", Right.WRITE, "app/");
    assertThat(revoking(ANN_IN_OPS, OPS_WRITE, ANN_IN_OPS, all, new Rule.Member("all", "*")))
        .containsExactly(
            "ann may still write app/*, because '*' (everybody) has role all,"
                + " which may write app/*");
  }

  @Test
  void aKeyStaysIfItsIssuerIsNotNamed() {
    Rule ofIssuer = new Rule.Signer("k", "https://a.test");
    assertThat(revoking(new Rule.Signer("k"), ofIssuer))
        .containsExactly(
            "the key 'k' still verifies tokens,"
                + " because it was added for the issuer https://a.test");
    assertThat(revoking(ofIssuer, ofIssuer, new Rule.Signer("k", "https://b.test"))).isEmpty();
  }

  @Test
  void aLongerPrefixOrAWeakerRightDoesNot() {
    Rule narrower = grant("ops", Right.WRITE, "app/logs/");
    Rule weaker = grant("ops", Right.READ, "");
    assertThat(revoking(OPS_WRITE, OPS_WRITE, ANN_IN_OPS, narrower, weaker)).isEmpty();
  }

  @Test
  void theRolesOfOthersDoNot() {
    assertThat(revoking(ANN_IN_OPS, OPS_WRITE, ANN_IN_OPS, new Rule.Member("ops", "bob")))
        .isEmpty();
  }

  @Test
  void aRuleThatTheSameChangeAddsIsMeant() {
    RuleChange move =
        new RuleChange(
            rows(OPS_WRITE, ANN_IN_OPS, grant("dev", Right.WRITE, "app/")),
            rows(new Rule.Member("dev", "ann")),
            Set.of(ANN_IN_OPS));
    assertThat(RemainingRights.after(move, 9)).isEmpty();
  }
}
