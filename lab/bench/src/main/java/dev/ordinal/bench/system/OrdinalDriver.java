package dev.ordinal.bench.system;

import dev.ordinal.client.Counter;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** A client of Ordinal. */
public final class OrdinalDriver implements Driver {
  private static final Counter FROM_ZERO = new Counter(0, 0, Long.MAX_VALUE);

  private final OrdinalClient client;
  private final ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor();
  private final HistoryId history;

  /** The last order ID that this client knows of. */
  private volatile OrderId known;

  /** The driver closes {@code client}. */
  public OrdinalDriver(OrdinalClient client) {
    this.client = client;
    Snapshot now = client.snapshot();
    this.history = now.history();
    this.known = now.order();
  }

  @Override
  public CompletableFuture<?> create(Map<Key, Value> rows) {
    Transaction.Builder transaction = Transaction.blind();
    rows.forEach(transaction::put);
    return commit(transaction.build());
  }

  @Override
  public CompletableFuture<?> put(Key key, Value value) {
    return commit(Transaction.blind().put(key, value).build());
  }

  @Override
  public CompletableFuture<?> delete(Key key) {
    return commit(Transaction.blind().delete(key).build());
  }

  @Override
  public CompletableFuture<Integer> scan(Key start, Key end) {
    return CompletableFuture.supplyAsync(
        () -> client.snapshot().scan(KeyRange.between(start, end)).toList().size(), waiting);
  }

  @Override
  public CompletableFuture<Known> read(Key key) {
    return client
        .snapshot()
        .getAllAsync(List.of(key))
        .thenApply(rows -> new Known(key, rows.values().iterator().next().modifiedAt().value()));
  }

  /**
   * What a client has read stays true for it until it learns otherwise, as in a mirror: so rows
   * count as read at the last order ID that it knows of.
   */
  @Override
  public CompletableFuture<List<Known>> transact(List<Known> read, Map<Key, Value> writes) {
    Transaction.Builder transaction = Transaction.reading(history, known);
    read.forEach(row -> transaction.read(row.key()));
    writes.forEach((key, value) -> transaction.operation(Operation.put(key, value).asBlind()));
    return commit(transaction.build())
        .thenApply(committed -> {
          long order = committed.order().value();
          known = known.max(committed.order());
          return writes.keySet().stream().map(key -> new Known(key, order)).toList();
        });
  }

  @Override
  public CompletableFuture<?> update(Key key, Value value) {
    return CompletableFuture.supplyAsync(
        () ->
            client
                .transact(view -> {
                  Row before = view.get(key).orElseThrow();
                  view.put(key, value);
                  return before;
                })
                .orThrow(),
        waiting);
  }

  @Override
  public CompletableFuture<?> updatePlainly(Key key, Value value) {
    return Attempts.untilOneSucceeds(() -> {
      Snapshot snapshot = client.snapshot();
      return snapshot
          .getAsync(key)
          .thenCompose(_ ->
              client.commitAsync(Transaction.reading(snapshot).read(key).put(key, value).build()))
          .thenApply(OrdinalDriver::succeeded);
    });
  }

  private static boolean succeeded(Outcome outcome) {
    if (outcome instanceof Outcome.Refused) {
      return false;
    }
    var _ = outcome.orThrow();
    return true;
  }

  @Override
  public CompletableFuture<?> createCounter(Key counter) {
    // Refused if it is there already.
    return client.commitAsync(Transaction.blind().createCounter(counter, FROM_ZERO).build());
  }

  @Override
  public CompletableFuture<?> increment(Key counter) {
    return commit(Transaction.blind().add(counter, 1).build());
  }

  @Override
  public void watch(Key prefix, Consumer<Value> changed) {
    client.subscribe(
        known,
        List.of(prefix),
        record ->
            record
                .changes()
                .forEach(change -> {
                  if (change.content() instanceof Value value) {
                    changed.accept(value);
                  }
                }));
  }

  private CompletableFuture<Outcome.Committed> commit(Transaction transaction) {
    return client.commitAsync(transaction).thenApply(Outcome::orThrow);
  }

  @Override
  public void close() {
    waiting.close();
    client.close();
  }
}
