package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The keys that were written since the last checkpoint. One thread adds, any number read. However
 * often a key was written, a checkpoint makes about two rows of it.
 */
final class DirtyKeys {

  private final Map<Key, KeyHistory> histories = new ConcurrentHashMap<>();

  /** The same, for scans and checkpoints. */
  private final NavigableMap<Key, KeyHistory> sorted = new ConcurrentSkipListMap<>();

  /** About what it takes on the heap. */
  private long bytes;

  /** Versions that were replaced, and deletions: no reader of a later order ID needs them. */
  private long removable;

  private long deletions;

  /**
   * Adds what the transaction at {@code order} did to a key.
   *
   * @param newest finds the newest version of a key that is not here yet, a deletion included; of
   *     order ID 0: there is none
   * @param bytesMax beyond this, that version is not kept in memory
   */
  void add(Effect effect, long order, Function<Key, Version> newest, long bytesMax) {
    KeyHistory history = histories.get(effect.key());
    if (history == null) {
      history = new KeyHistory(newest.apply(effect.key()), bytesMax - bytes);
      histories.put(effect.key(), history);
      sorted.put(effect.key(), history);
      bytes += effect.key().length();
    } else {
      bytes -= history.bytes();
    }
    history.add(effect, order);
    bytes += history.bytes();
    int deleted = effect.state().exists() ? 0 : 1;
    deletions += deleted;
    removable += (effect.priorOrder() == 0 ? 0 : 1) + deleted;
  }

  /** Not while another thread adds. */
  long bytes() {
    return bytes;
  }

  /** The number of deletions. Not while another thread adds. */
  long tombstones() {
    return deletions;
  }

  /** The first key from {@code from} on; null: there is none. */
  @Nullable Key first(Key from) {
    return sorted.ceilingKey(from);
  }

  /** See {@link KeyHistory#at}; also null if {@code key} is not here. */
  @Nullable Version at(Key key, long order, LongFunction<Version> journal) {
    KeyHistory history = histories.get(key);
    return history == null ? null : history.at(order, journal);
  }

  void forEach(Consumer<Key> action) {
    histories.keySet().forEach(action);
  }

  long removable() {
    return removable;
  }

  /**
   * The first step of a checkpoint: writes the versions that were superseded. These rows are true
   * whether or not the second step follows.
   *
   * @param pieceBytes of one write, about: one transaction can delete gigabytes
   */
  void writeSuperseded(Generations generations, StateDatabase database, long pieceBytes) {
    RowBatch rows = new RowBatch();
    for (Map.Entry<Key, KeyHistory> each : sorted.entrySet()) {
      each.getValue().putSuperseded(rows, each.getKey(), generations, database);
      if (rows.bytes() >= pieceBytes) {
        database.write(rows);
        rows = new RowBatch();
      }
    }
    if (!rows.edits().isEmpty()) {
      database.write(rows);
    }
  }

  /** The rows of the second step. */
  RowBatch newest() {
    RowBatch rows = new RowBatch();
    sorted.forEach((key, history) -> history.putNewest(rows, key));
    return rows;
  }
}
