package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RevocationsTest {
  private static final Rule ANN = new Rule.Member("ops", "ann");

  @Test
  void onlyARemovalThatTookEffectIsRemembered() {
    RuleChange missing = new RuleChange(Map.of(), Map.of(), Set.of(ANN, new Rule.Enforced()));

    assertThat(Revocations.NONE.after(missing).unknownIn(missing)).containsExactly(ANN);
    assertThat(Revocations.NONE.after(removing(Map.of(ANN, ""))).unknownIn(missing)).isEmpty();
  }

  @Test
  void theOldestRemovalIsForgottenFirst() {
    Map<Rule, String> rules = new LinkedHashMap<>();
    for (int i = 0; i < Revocations.RULES_MAX; i++) {
      rules.put(new Rule.Member("ops", "user-" + i), "");
    }
    Revocations full = Revocations.NONE.after(removing(Map.of(ANN, ""))).after(removing(rules));
    rules.put(ANN, "");

    assertThat(full.unknownIn(new RuleChange(Map.of(), Map.of(), rules.keySet())))
        .containsExactly(ANN);
  }

  private static RuleChange removing(Map<Rule, String> all) {
    return new RuleChange(all, Map.of(), all.keySet());
  }
}
