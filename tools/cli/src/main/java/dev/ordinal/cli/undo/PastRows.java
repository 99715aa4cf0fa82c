package dev.ordinal.cli.undo;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.admin.LeaseTrace;
import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows of one moment, from a store's retained history or from a backup. */
public interface PastRows extends AutoCloseable {
  StoreMoment moment();

  HistoryId history();

  /** Passes the rows under {@code prefix} to {@code each}, ascending. The prefix may be empty. */
  void scan(String prefix, Consumer<Row> each);

  /** How {@code keys} depended on leases at the moment. */
  Function<Key, LeaseTrace> traces(Collection<Key> keys);

  @Override
  default void close() {}

  /** The rows that the store of {@code client} retains for {@code moment}. */
  static PastRows retained(OrdinalClient client, StoreMoment moment) {
    Snapshot snapshot = client.snapshot(Consistency.at(moment.order()));
    return new PastRows() {
      @Override
      public StoreMoment moment() {
        return moment;
      }

      @Override
      public HistoryId history() {
        return snapshot.history();
      }

      @Override
      public void scan(String prefix, Consumer<Row> each) {
        try (Stream<Row> rows = snapshot.scan(RowComparison.under(prefix))) {
          rows.forEach(each);
        }
      }

      @Override
      public Function<Key, LeaseTrace> traces(Collection<Key> keys) {
        return client.admin().leases().trace(snapshot, keys);
      }
    };
  }
}
