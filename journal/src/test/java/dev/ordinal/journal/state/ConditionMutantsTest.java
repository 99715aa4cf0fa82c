package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Ways to get conditional transactions wrong, planted as what the machine hears instead of what was
 * decided. Each must break the check that it names.
 */
final class ConditionMutantsTest {
  private static final MutantSearch SEARCH = new MutantSearch(runs(UnaryOperator.identity()));

  @ParameterizedTest
  @EnumSource(Condition.Comparison.class)
  void aComparisonThatIsMistakenForTheNextIsCaught(Condition.Comparison mistaken) {
    List<Condition.Comparison> all = List.of(Condition.Comparison.values());
    Condition.Comparison next = all.get((all.indexOf(mistaken) + 1) % all.size());
    assertBreaksEvaluation(
        mistaken == all.getFirst() ? 4 : 3,
        it -> it.comparison() == mistaken ? new Condition(it.scope(), next, it.operand()) : it);
  }

  @Test
  void aCreationThatIsMistakenForTheLastWriteIsCaught() {
    assertBreaksEvaluation(
        59,
        it ->
            it.operand() instanceof Condition.CreatedAt(long order)
                ? new Condition(it.scope(), it.comparison(), new Condition.ModifiedAt(order))
                : it);
  }

  @Test
  void aRangeThatIgnoresItsEndIsCaught() {
    assertBreaksEvaluation(
        4,
        it ->
            it.scope() instanceof Condition.EveryKey(KeyRange range)
                ? new Condition(
                    new Condition.EveryKey(new KeyRange(range.start(), null)),
                    it.comparison(),
                    it.operand())
                : it);
  }

  @Test
  void anUpdateThatDropsTheLeaseIsCaught() {
    assertBreaks(
        Check.LEASED_KEYS,
        5,
        step ->
            step instanceof Step.Update(Key key, Value value, Tenure tenure) && tenure == null
                ? new Step.Update(key, value, Tenure.FOREVER)
                : step);
  }

  @Test
  void anUpdateThatCreatesItsKeyIsCaught() {
    assertBreaks(
        Check.EVALUATION,
        4,
        step ->
            step instanceof Step.Update update && update.value() != null && update.tenure() != null
                ? update.asPut()
                : step);
  }

  private static void assertBreaksEvaluation(long knownSeed, UnaryOperator<Condition> mutation) {
    assertBreaks(
        Check.EVALUATION,
        knownSeed,
        step ->
            step instanceof Step.Branch(var conditions, var then, var otherwise)
                ? new Step.Branch(conditions.stream().map(mutation).toList(), then, otherwise)
                : step);
  }

  private static void assertBreaks(Check check, long knownSeed, UnaryOperator<Step> mutation) {
    SEARCH.assertBreaks(check, knownSeed, runs(mutation));
  }

  private static LongConsumer runs(UnaryOperator<Step> mutation) {
    return MutantSearch.runs(
        new JournalRun.Variant(6, (_, index) -> index, command -> heard(command, mutation)),
        new MemoryStores());
  }

  private static Command heard(Command command, UnaryOperator<Step> mutation) {
    return command instanceof Command.Submit(Transaction it, long judgedAt, _) && it.isConditional()
        ? new Command.Submit(
            Transaction.conditional(mutated(it.steps(), mutation)).from(it.origin()), judgedAt)
        : command;
  }

  private static List<Step> mutated(List<Step> steps, UnaryOperator<Step> mutation) {
    return steps.stream()
        .map(step ->
            step instanceof Step.Branch(var conditions, var then, var otherwise)
                ? new Step.Branch(conditions, mutated(then, mutation), mutated(otherwise, mutation))
                : step)
        .map(mutation)
        .toList();
  }
}
