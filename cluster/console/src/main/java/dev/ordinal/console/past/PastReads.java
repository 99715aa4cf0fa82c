package dev.ordinal.console.past;

import com.google.common.collect.Lists;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.StoreErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads earlier rows and records of the clusters from the store. */
final class PastReads {
  static final int KEYS_IN_READ = 500;
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private PastReads() {}

  /** The rows of those keys that existed at {@code order}. */
  static Map<Key, Row> rows(
      OrdinalClient client, HistoryId history, OrderId order, List<Key> keys) {
    Snapshot past = client.snapshot(Consistency.at(order));
    Map<Key, Row> rows = new HashMap<>();
    Lists.partition(keys, KEYS_IN_READ).forEach(some -> rows.putAll(past.getAll(some)));
    if (!keys.isEmpty()) {
      requireHistory(past, history);
    }
    return rows;
  }

  static Snapshot snapshot(OrdinalClient client, HistoryId history, OrderId order) {
    Snapshot past = client.snapshot(Consistency.at(order));
    requireHistory(past, history);
    return past;
  }

  /**
   * Another history, such as that of a store that was formatted again, may use the same order IDs
   * again.
   */
  private static void requireHistory(Snapshot past, HistoryId history) {
    if (!past.history().equals(history)) {
      throw StoreErrors.unavailable(
          "it has a new history, as after a restore, which is not loaded yet");
    }
  }

  static void records(
      OrdinalClient client, OrderId after, OrderId through, Consumer<JournalRecord> reader) {
    client
        .admin()
        .read(
            new JournalRange(after, through, List.of(Keys.ROOT)),
            PATIENCE,
            record -> reader.accept(mirrored(record)));
  }

  private static JournalRecord mirrored(JournalRecord record) {
    return record.withChanges(
        record.changes().stream()
            .filter(change -> !change.key().startsWith(ArchiveKeys.ROOT))
            .toList());
  }
}
