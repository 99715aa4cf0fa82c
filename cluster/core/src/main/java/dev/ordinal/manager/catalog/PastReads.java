package dev.ordinal.manager.catalog;

import com.google.common.collect.Lists;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.JournalRange;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads earlier rows and records of the clusters, or throws {@code OrdinalException}. */
final class PastReads {
  private static final int KEYS_IN_READ = 500;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private PastReads() {}

  /** The rows of those keys that existed at {@code order}. */
  static Map<Key, Row> rows(OrdinalClient client, OrderId order, List<Key> keys) {
    Snapshot past = client.snapshot(Consistency.at(order));
    Map<Key, Row> rows = new HashMap<>();
    Lists.partition(keys, KEYS_IN_READ).forEach(some -> rows.putAll(past.getAll(some)));
    return rows;
  }

  static void records(
      OrdinalClient client, OrderId after, OrderId through, Consumer<JournalRecord> reader) {
    new JournalRange(after, through, List.of(Keys.ROOT))
        .forEach(client, PATIENCE, (record, _) -> reader.accept(record));
  }
}
