package dev.ordinal.console.past;

import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CatalogRows;
import dev.ordinal.manager.catalog.TaskSummarizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the undo records of the transactions before a mirror was loaded. For one thread. */
final class Backfill<T> {
  private final OrdinalClient client;

  private final TaskSummarizer<T> summarizer;
  private final BackwardReader journal;

  /** Has the instances at {@link #position}. Its other rows stay those of the start. */
  private Catalog instances;

  private OrderId position;

  Backfill(OrdinalClient client, TaskSummarizer<T> summarizer, Catalog start) {

    this.client = client;

    this.summarizer = summarizer;
    this.journal = new BackwardReader(client);
    this.instances = start;
    this.position = CatalogRows.of(start).order();
  }

  /** All transactions after this order ID are done. */
  long position() {
    return position.value();
  }

  /** The transactions of a batch and what they replaced, both the newest first. */
  record Step<T>(List<JournalRecord> transactions, List<UndoRecord<T>> undone) {}

  /** Does the next batch. A failure changes nothing. */
  Step<T> next(long floor) {
    BackwardReader.Batch batch = journal.read(floor, position);
    List<Map<Key, Optional<Row>>> replaced = replacedRows(batch);
    List<UndoRecord<T>> undone = new ArrayList<>();
    Catalog before = instances;
    for (JournalRecord record : batch.records().reversed()) {
      Map<Key, Optional<Row>> rows = replaced.removeLast();
      long order = record.order().value();
      before = withInstanceRows(before, OrderId.of(order - 1), rows);
      undone.add(
          UndoRecord.of(
              order,
              record.changes(),
              before,
              key -> rows.getOrDefault(key, Optional.empty()),
              summarizer));
    }
    instances = before;
    position = batch.after();
    return new Step<>(batch.records().reversed(), undone);
  }

  private Catalog withInstanceRows(Catalog later, OrderId order, Map<Key, Optional<Row>> rows) {
    Map<Key, Optional<Row>> ofInstances = new LinkedHashMap<>(rows);
    ofInstances.keySet().removeIf(key -> UndoKind.of(key) != UndoKind.INSTANCE);
    PatchedView earlier = new PatchedView(CatalogRows.of(later), order, ofInstances);
    return CatalogRows.indexed(later, earlier, ofInstances.keySet().stream());
  }

  /** For each record, the rows that it replaced. An empty value: the key did not exist. */
  private List<Map<Key, Optional<Row>>> replacedRows(BackwardReader.Batch batch) {
    Map<Key, Row> current = rowsBefore(batch);
    List<Map<Key, Optional<Row>>> all = new ArrayList<>();
    for (JournalRecord record : batch.records()) {
      Map<Key, Optional<Row>> replaced = new LinkedHashMap<>();
      for (Change change : record.changes()) {
        Key key = change.key();
        Row row = change.row();
        Row old = row == null ? current.remove(key) : current.put(key, row);
        replaced.put(key, Optional.ofNullable(old));
      }
      all.add(replaced);
    }
    return all;
  }

  /** The needed rows that the batch replaces, and that are older than it. */
  private Map<Key, Row> rowsBefore(BackwardReader.Batch batch) {
    List<Key> keys =
        batch.records().stream()
            .flatMap(record -> record.changes().stream())
            .filter(change -> !change.priorOrder().equals(OrderId.NONE))
            .filter(change -> !batch.after().isBefore(change.priorOrder()))
            .map(Change::key)
            .filter(key -> UndoKind.of(key).needsRow())
            .toList();
    return PastReads.rows(client, CatalogRows.of(instances).history(), batch.after(), keys);
  }
}
