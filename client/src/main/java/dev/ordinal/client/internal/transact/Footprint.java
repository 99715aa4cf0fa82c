package dev.ordinal.client.internal.transact;

import com.google.common.base.Suppliers;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the body of a transaction has written. Only the store knows the result of a write, such as
 * its order ID or the pool that it gets, so a read of such a row is refused. Not thread-safe.
 */
final class Footprint {
  private final ReadView source;
  private final List<Operation> operations;
  private int known;

  /** The written keys, and the pools that the store may choose. */
  private final NavigableSet<Key> keys = new TreeSet<>();

  private final List<KeyRange> ranges = new ArrayList<>();
  private final List<Holders> deletedHolders = new ArrayList<>();

  /** The pools that get allocations back. They are fetched only if the body reads a pool later. */
  private final List<Supplier<Set<Key>>> freed = new ArrayList<>();

  private record Holders(Key pool, KeyRange rows) {
    boolean include(Row row) {
      return rows.contains(row.key())
          && row.allocations().stream().anyMatch(held -> held.pool().equals(pool));
    }
  }

  /** {@code operations} may grow. Only a read after a write pays for taking them in. */
  Footprint(ReadView source, List<Operation> operations) {
    this.source = source;
    this.operations = operations;
  }

  void requireUnwritten(Key key) {
    update();
    if (keys.contains(key) || ranges.stream().anyMatch(range -> range.contains(key))) {
      throw written(key);
    }
  }

  void requireUnwritten(KeyRange range) {
    requireUnwritten(range.start());
    Key next = keys.ceiling(range.start());
    if (next != null && range.contains(next)) {
      throw written(next);
    }
  }

  /** Refuses the rows that the writes so far change without naming them. It is thread-safe. */
  Consumer<Row> rowCheck() {
    update();
    List<Holders> deleted = List.copyOf(deletedHolders);
    List<Supplier<Set<Key>>> pools = List.copyOf(freed);
    return row -> {
      if (deleted.stream().anyMatch(holders -> holders.include(row))
          || (!pools.isEmpty()
              && row.isPool()
              && pools.stream().anyMatch(each -> each.get().contains(row.key())))) {
        throw written(row.key());
      }
    };
  }

  private void update() {
    while (known < operations.size()) {
      add(operations.get(known++));
    }
  }

  private void add(Operation operation) {
    Key key = operation.key();
    keys.add(key);
    switch (operation) {
      case Operation.DeleteRange deletion -> {
        ranges.add(deletion.range());
        frees(() -> source.scan(deletion.range()));
      }
      case Operation.Delete _ -> replaces(key, List.of());
      case Operation.Allocate allocate -> replaces(key, allocate.demands());
      case Operation.Reallocate move -> replaces(key, move.demands());
      case Operation.DeleteHolders deletion -> {
        Holders holders = new Holders(key, deletion.rows());
        deletedHolders.add(holders);
        frees(() -> source.scan(holders.rows()).filter(holders::include));
      }
      default -> {} // It writes only its own key.
    }
  }

  private void replaces(Key row, List<Demand> demands) {
    demands.forEach(demand -> keys.addAll(demand.pools()));
    frees(() -> source.get(row).stream());
  }

  private void frees(Supplier<Stream<Row>> rows) {
    freed.add(
        Suppliers.memoize(() ->
            rows.get()
                .flatMap(row -> row.allocations().stream())
                .map(Allocation::pool)
                .collect(Collectors.toSet())));
  }

  private static IllegalStateException written(Key key) {
    return new IllegalStateException(
        "the transaction has written %s, and would read its old state; read it first"
            .formatted(key));
  }
}
