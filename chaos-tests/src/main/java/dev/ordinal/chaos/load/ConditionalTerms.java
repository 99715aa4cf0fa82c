package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.client.Condition;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Step;
import dev.ordinal.client.Tenure;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes a transaction of a history as a conditional one with the same meaning, so that the same
 * judges check both kinds.
 */
public final class ConditionalTerms {
  private ConditionalTerms() {}

  /**
   * Whether {@code transaction} has such a form. It must change a key, or it would get no order ID.
   * It may have read only single keys that existed: no condition sees that a key came and went.
   */
  public static boolean canExpress(SeenTransaction transaction, List<SeenRow> seen) {
    List<Range> found = seen.stream().map(row -> Range.of(row.key())).toList();
    Reading reading = transaction.reading();
    return transaction.gang() == null
        && transaction.changes().stream().noneMatch(ConditionalTerms::allocates)
        && !transaction.changes().stream().allMatch(ConditionalTerms::deletes)
        && (reading == null || found.containsAll(reading.ranges()));
  }

  private static boolean allocates(SeenChange change) {
    return change instanceof SeenChange.Allocate || change instanceof SeenChange.Reallocate;
  }

  private static boolean deletes(SeenChange change) {
    return change instanceof SeenChange.Delete || change instanceof SeenChange.DeleteHolders;
  }

  /** The outer branch checks the reads, and the inner one the guards. */
  public static ConditionalTransaction transaction(
      SeenTransaction transaction, List<SeenRow> seen) {
    Reading reading = transaction.reading();
    List<SeenRow> read =
        seen.stream()
            .filter(row -> reading != null && reading.ranges().contains(Range.of(row.key())))
            .toList();
    Condition[] unchanged =
        read.stream().map(ConditionalTerms::unchanged).toArray(Condition[]::new);
    Condition[] guards =
        transaction.conditions().stream().map(ConditionalTerms::guard).toArray(Condition[]::new);
    Step[] writes =
        transaction.changes().stream().flatMap(change -> steps(change, read)).toArray(Step[]::new);
    return ConditionalTransaction.of(Step.when(unchanged).then(Step.when(guards).then(writes)))
        .label(ClientTerms.ID, transaction.id());
  }

  private static Condition unchanged(SeenRow row) {
    Condition.Subject key =
        row.since() % 2 == 0
            ? Condition.on(ClientTerms.key(row.key()))
            : Condition.onEvery(ClientTerms.range(Range.of(row.key())));
    return key.modifiedAt(Condition.Comparison.EQUAL, OrderId.of(row.since()));
  }

  private static Condition guard(SeenGuard guard) {
    Condition.Subject key = Condition.on(ClientTerms.key(guard.key()));
    return switch (guard) {
      case SeenGuard.Exists _ -> key.exists();
      case SeenGuard.Absent _ -> key.absent();
    };
  }

  /** On a key that is known to exist, two updates do what one put does. */
  private static Stream<Step> steps(SeenChange change, List<SeenRow> read) {
    if (change instanceof SeenChange.Put(String key, String text)
        && read.stream().anyMatch(row -> row.key().equals(key))) {
      return Stream.of(
          Step.setValue(ClientTerms.key(key), ClientTerms.value(text)),
          Step.setTenure(ClientTerms.key(key), Tenure.forever()));
    }
    return Stream.of(Step.of(ClientTerms.operation(change)));
  }
}
