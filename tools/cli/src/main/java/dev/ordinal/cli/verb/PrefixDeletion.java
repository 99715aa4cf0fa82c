package dev.ordinal.cli.verb;

import dev.ordinal.cli.undo.SparedRows;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Deletes a range of any size: in one transaction if it fits, and otherwise in batches from its
 * start. An interrupted deletion can simply be repeated.
 */
record PrefixDeletion(OrdinalClient client, SparedRows spared, Consumer<String> say) {
  /** Half of a transaction's limit, because others may add keys before a batch is applied. */
  private static final int KEYS_A_STEP = Transaction.OPERATIONS_MAX / 2;

  /** Fewer are deleted at a time if their pools exceed what one transaction may change. */
  private static final int ALLOCATED_ROWS_A_STEP = 1_000;

  private static final int STEPS_A_WORD = 50;

  /** Range deletions skip the store's own keys, and a range with only those is refused. */
  private static final KeyRange STORE_KEYS = KeyRange.prefix("ordinal.access/");

  /** The outcome of the last transaction: the first that did not commit, if there is one. */
  Outcome delete(KeyRange range) {
    Outcome whole = commit(range);
    if (!isTooLarge(whole) && !changesTooManyPools(whole)) {
      return whole;
    }
    say.accept(
        "more keys than one transaction can delete: in steps of %,d, each committed separately"
            .formatted(KEYS_A_STEP));
    return inSteps(range);
  }

  /** Whether there is anything to delete. */
  boolean hasKeys(KeyRange range) {
    try (Stream<Row> rows = client.snapshot().scan(range)) {
      return rows.anyMatch(row -> isDeleted(row.key()));
    }
  }

  private Outcome inSteps(KeyRange range) {
    Key start = range.start();
    long steps = 0;
    while (true) {
      Optional<Key> next = keyAfterStep(new KeyRange(start, range.end()));
      Outcome step = commit(new KeyRange(start, next.orElse(range.end())));
      if (isTooLarge(step)) {
        continue;
      }
      if (poolProblem(step).isPresent()) {
        step = deleteAllocated(new KeyRange(start, range.end())).orElse(step);
        if (step.isCommitted()) {
          continue;
        }
      }
      if (next.isEmpty() || !(step instanceof Outcome.Committed)) {
        return step;
      }
      steps++;
      if (steps % STEPS_A_WORD == 0) {
        say.accept("%,d keys are deleted".formatted(steps * KEYS_A_STEP));
      }
      start = next.get();
    }
  }

  /** Deletes the rows with allocations, so that their pools can follow. Empty if there are none. */
  private Optional<Outcome> deleteAllocated(KeyRange range) {
    Outcome last = null;
    List<Key> keys = firstAllocated(range);
    while (!keys.isEmpty() && (last == null || last.isCommitted())) {
      last = deleteRows(keys);
      keys = firstAllocated(new KeyRange(keys.getLast(), range.end()));
    }
    return Optional.ofNullable(last);
  }

  private Outcome deleteRows(List<Key> keys) {
    Transaction.Builder transaction = Transaction.blind();
    keys.forEach(transaction::delete);
    Outcome whole = client.commit(transaction.build());
    if (keys.size() == 1 || !changesTooManyPools(whole)) {
      return whole;
    }
    int half = keys.size() / 2;
    Outcome first = deleteRows(keys.subList(0, half));
    return first.isCommitted() ? deleteRows(keys.subList(half, keys.size())) : first;
  }

  private static boolean changesTooManyPools(Outcome outcome) {
    return poolProblem(outcome).equals(Optional.of(PoolRefusal.Problem.TOO_MANY_CHANGES));
  }

  private List<Key> firstAllocated(KeyRange range) {
    try (Stream<Row> rows = client.snapshot().scan(range)) {
      return rows.filter(row -> !row.allocations().isEmpty())
          .map(Row::key)
          .filter(this::isDeleted)
          .limit(ALLOCATED_ROWS_A_STEP)
          .toList();
    }
  }

  private static Optional<PoolRefusal.Problem> poolProblem(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused && !refused.groups().isEmpty()
        ? refused.poolRefusal(0).map(PoolRefusal::problem)
        : Optional.empty();
  }

  /** The first key after the next batch; empty if that batch reaches the end. */
  private Optional<Key> keyAfterStep(KeyRange range) {
    try (Stream<Row> rows = client.snapshot().scan(range)) {
      return rows.map(Row::key).filter(this::isDeleted).skip(KEYS_A_STEP).findFirst();
    }
  }

  private boolean isDeleted(Key key) {
    return !STORE_KEYS.contains(key) && !spared.contains(key);
  }

  private Outcome commit(KeyRange range) {
    Transaction.Builder transaction = Transaction.blind();
    for (KeyRange part : spared.around(range)) {
      transaction.deleteRange(part);
    }
    return client.commit(transaction.build());
  }

  private static boolean isTooLarge(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
        && refused.refusals().stream()
            .anyMatch(refusal -> refusal.reason() instanceof RefusalReason.RangeTooLarge);
  }
}
