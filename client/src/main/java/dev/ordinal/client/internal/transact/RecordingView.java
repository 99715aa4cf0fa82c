package dev.ordinal.client.internal.transact;

import dev.ordinal.client.Guard;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.TransactionView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records the read set of a transaction body, and buffers its writes. The body may use it from
 * several threads, as a parallel stream does. Nothing changes after the body has ended.
 */
final class RecordingView implements TransactionView {
  private final ReadView source;
  private final Set<Key> keys = new LinkedHashSet<>();
  private final Set<KeyRange> ranges = new LinkedHashSet<>();
  private final List<Guard> guards = new ArrayList<>();
  private final List<Operation> operations = new ArrayList<>();
  private final Map<String, String> labels = new LinkedHashMap<>();
  private final Footprint written;
  private boolean refusesWrittenRows = true;
  private boolean ended;

  RecordingView(ReadView source) {
    this.source = source;
    this.written = new Footprint(source, operations);
  }

  <T extends @Nullable Object> T run(Function<TransactionView, T> body) {
    try {
      return body.apply(this);
    } finally {
      synchronized (this) {
        ended = true;
      }
    }
  }

  /** Returns the check of the rows that the read finds. */
  private synchronized Consumer<Row> recordRead(Runnable requireUnwritten, Runnable addition) {
    if (!ended) {
      addition.run();
    }
    if (ended || !refusesWrittenRows || operations.isEmpty()) {
      return row -> {};
    }
    requireUnwritten.run();
    return written.rowCheck();
  }

  @Override
  public synchronized void allowReadsOfOldState() {
    refusesWrittenRows = false;
  }

  private synchronized TransactionView recordWrite(Object what, Runnable addition) {
    if (ended) {
      throw new IllegalStateException(
          "the body of this transaction has ended, so it cannot take %s; write inside the body"
              .formatted(what));
    }
    addition.run();
    return this;
  }

  @Override
  public HistoryId history() {
    return source.history();
  }

  @Override
  public OrderId order() {
    return source.order();
  }

  @Override
  public Optional<Row> get(Key key) {
    Consumer<Row> check = recordRead(() -> written.requireUnwritten(key), () -> keys.add(key));
    Optional<Row> row = source.get(key);
    row.ifPresent(check);
    return row;
  }

  @Override
  public Map<Key, Row> getAll(Collection<Key> wanted) {
    Consumer<Row> check =
        recordRead(() -> wanted.forEach(written::requireUnwritten), () -> keys.addAll(wanted));
    Map<Key, Row> rows = source.getAll(wanted);
    rows.values().forEach(check);
    return rows;
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    Consumer<Row> check =
        recordRead(() -> written.requireUnwritten(range), () -> ranges.add(range));
    // A stream may skip a peek, for example to count its rows.
    return source
        .scan(range)
        .filter(row -> {
          check.accept(row);
          return true;
        });
  }

  @Override
  public TransactionView operation(Operation operation) {
    Operation recorded = changesPool(operation) ? operation.asBlind() : operation;
    return recordWrite(operation.key(), () -> operations.add(recorded));
  }

  /**
   * Such a change would conflict with every allocation if it counted as a read. If the body depends
   * on the pool's state, it has read the pool, and the read set says so.
   */
  private static boolean changesPool(Operation operation) {
    return operation instanceof Operation.ClosePool
        || operation instanceof Operation.OpenPool
        || operation instanceof Operation.ResizePool;
  }

  @Override
  public TransactionView require(Guard guard) {
    return recordWrite("a guard", () -> guards.add(guard));
  }

  @Override
  public TransactionView label(String name, String value) {
    return recordWrite("a label", () -> labels.put(name, value));
  }

  /** All keys that were read or written. */
  Set<Key> keys() {
    Set<Key> all = new LinkedHashSet<>(keys);
    operations.forEach(operation -> all.add(operation.key()));
    return all;
  }

  /** The keys that were read and are not written. */
  Set<Key> readOnly() {
    Set<Key> rest = new HashSet<>(keys);
    operations.forEach(operation -> rest.remove(operation.key()));
    return rest;
  }

  private boolean writes(Key key) {
    return operations.stream().anyMatch(operation -> operation.key().equals(key));
  }

  /** A key that this transaction writes and on which it lost a conflict. */
  Optional<Key> changedByOthers(Outcome outcome) {
    if (!(outcome instanceof Outcome.Refused refused)) {
      return Optional.empty();
    }
    return refused.refusals().stream()
        .filter(Refusal::isConflict)
        .flatMap(refusal -> refusal.key().stream())
        .filter(this::writes)
        .findFirst();
  }

  /** Whether there is nothing to commit. */
  boolean isReadOnly() {
    return guards.isEmpty() && operations.isEmpty();
  }

  /** What was collected; blind if nothing was read. */
  Transaction transaction() {
    boolean blind = keys.isEmpty() && ranges.isEmpty();
    Transaction.Builder transaction =
        blind ? Transaction.blind() : Transaction.reading(source.history(), source.order());
    keys.forEach(transaction::read);
    ranges.forEach(transaction::read);
    guards.forEach(transaction::require);
    operations.forEach(transaction::operation);
    labels.forEach(transaction::label);
    return transaction.build();
  }
}
