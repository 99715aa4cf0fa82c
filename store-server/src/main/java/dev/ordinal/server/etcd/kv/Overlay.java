package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state before a transaction, with the transaction's writes so far laid over it. */
final class Overlay implements KvView {
  private final KvView before;
  private final long revision;

  /** Deleted keys have a tombstone. */
  private final NavigableMap<Key, Version> written = new TreeMap<>();

  /** A put's version depends on the one before. That is read only if a later read needs it. */
  private final List<KvOp.Put> deferred = new ArrayList<>();

  /** {@code revision} is the one that the transaction makes. */
  Overlay(KvView before, long revision) {
    this.before = before;
    this.revision = revision;
  }

  boolean hasChanges() {
    return !written.isEmpty() || !deferred.isEmpty();
  }

  void put(KvOp.Put put) {
    deferred.add(put);
  }

  void delete(Key key) {
    written.put(key, new Version(revision, KeyState.DELETED));
  }

  /** A transaction puts a key at most once, and then does not delete it. */
  private void settle() {
    for (KvOp.Put put : deferred) {
      Version prior = before.get(put.key());
      Value value = put.value();
      Long lease = put.lease();
      written.put(
          put.key(),
          new Version(
              revision,
              value == null ? Objects.requireNonNull(prior).state() : new KeyState.Stored(value),
              KeyAge.after(prior, revision),
              lease == null ? Objects.requireNonNull(prior).lease() : lease));
    }
    deferred.clear();
  }

  @Override
  public @Nullable Version get(Key key) {
    settle();
    Version own = written.get(key);
    if (own == null) {
      return before.get(key);
    }
    return own.state().exists() ? own : null;
  }

  @Override
  public ScanPage scan(KeyRange range, int rowsMax, boolean values) {
    ScanPage page = before.scan(range, rowsMax, values);
    Key end = page.resumeAt() == null ? range.end() : page.resumeAt();
    Map<Key, Version> own = writtenIn(new KeyRange(range.start(), end));
    if (own.isEmpty()) {
      return page;
    }
    NavigableMap<Key, Version> merged = new TreeMap<>(own);
    page.rows().forEach(row -> merged.putIfAbsent(row.key(), row.version()));
    List<Row> rows =
        merged.entrySet().stream()
            .filter(each -> each.getValue().state().exists())
            .map(each -> new Row(each.getKey(), each.getValue()))
            .toList();
    return new ScanPage(rows, page.resumeAt());
  }

  @Override
  public long count(KeyRange range) {
    long count = before.count(range);
    for (Map.Entry<Key, Version> own : writtenIn(range).entrySet()) {
      count += own.getValue().state().exists() ? 1 : 0;
      count -= before.get(own.getKey()) == null ? 0 : 1;
    }
    return count;
  }

  private Map<Key, Version> writtenIn(KeyRange range) {
    settle();
    Key end = range.end();
    return end == null ? written.tailMap(range.start()) : written.subMap(range.start(), end);
  }
}
