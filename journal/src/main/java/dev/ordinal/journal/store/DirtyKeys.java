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
 * The keys written since the last checkpoint, with all their versions. One thread adds, and any
 * thread may read. A checkpoint writes about two rows for a key, however often it changed.
 */
final class DirtyKeys {

  private final Map<Key, KeyHistory> histories = new ConcurrentHashMap<>();

  /** The same entries in key order, for scans and checkpoints. */
  private final NavigableMap<Key, KeyHistory> sorted = new ConcurrentSkipListMap<>();

  /** The estimated heap size. */
  private long bytes;

  /** Counts superseded versions and tombstones, which garbage collection will remove. */
  private long removable;

  private long tombstones;

  /**
   * Adds what the transaction at {@code order} did to a key.
   *
   * @param newest looks up the newest version of a key that is not dirty yet. That may be a
   *     tombstone, or have order ID 0 if there is none
   * @param bytesMax the heap size beyond which that version is not kept in memory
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
    tombstones += deleted;
    removable += (effect.priorOrder() == 0 ? 0 : 1) + deleted;
  }

  /** The estimated heap size. Not safe while another thread adds. */
  long bytes() {
    return bytes;
  }

  /** The number of deletions. Not safe while another thread adds. */
  long tombstones() {
    return tombstones;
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
   * The first step of a checkpoint: writes the superseded versions. These rows are valid even if a
   * crash prevents the second step.
   *
   * @param pieceBytes the approximate size of a write batch. One transaction can delete gigabytes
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

  /** Returns the rows of a checkpoint's second step: the newest version of each key. */
  RowBatch newest() {
    RowBatch rows = new RowBatch();
    sorted.forEach((key, history) -> history.putNewest(rows, key));
    return rows;
  }
}
