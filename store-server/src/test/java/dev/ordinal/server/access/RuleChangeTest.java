package dev.ordinal.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RuleChangeTest {
  private static final Rule ANN = new Rule.Member("ops", "ann");
  private static final Rule BOB = new Rule.Member("ops", "bob");
  private static final Rule KEY = new Rule.Signer("k");
  private static final Map<Rule, String> BEFORE = Map.of(ANN, "", KEY, "first");

  @Test
  void whatIsSoAlreadyIsNotWritten() {
    RuleChange change = new RuleChange(BEFORE, Map.of(KEY, "first"), Set.of(BOB, KEY));
    assertThat(change.effectiveWrites()).isEmpty();
    assertThat(change.alreadyPresent()).containsExactly(KEY);
    assertThat(change.notFound()).containsExactly(BOB);
    assertThat(change.requestedWrites()).as("for which it needs the right").hasSize(3);
  }

  @Test
  void anotherKeyUnderTheSameNameIsAChange() {
    RuleChange change = new RuleChange(BEFORE, Map.of(KEY, "second"), Set.of(ANN));
    assertThat(change.effectiveWrites())
        .containsExactly(
            new Operation.Delete(ANN.key(), true),
            new Operation.Put(KEY.key(), Value.of("second"), true));
  }
}
