package dev.ordinal.server.etcd.kv;

import com.google.common.collect.Iterators;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.store.KeyPage;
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
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The writes of a transaction, laid over the state before it. A transaction puts a key at most
 * once, and then does not delete it.
 */
final class Overlay {
  private final KvView before;
  private final long revision;
  private final NavigableMap<Key, NumberedPut> puts = new TreeMap<>();
  private final List<KeyRange> deletions = new ArrayList<>();

  /** {@code number} is how many puts came before it. */
  private record NumberedPut(int number, KvOp.Put put) {}

  /** {@code revision} is the one that the transaction makes. */
  Overlay(KvView before, long revision) {
    this.before = before;
    this.revision = revision;
  }

  boolean hasChanges() {
    return !puts.isEmpty() || !deletions.isEmpty();
  }

  void put(KvOp.Put put) {
    puts.put(put.key(), new NumberedPut(puts.size(), put));
  }

  /** {@code keys} must have an existing key. */
  void delete(KeyRange keys) {
    deletions.add(keys);
  }

  /** The state after the writes so far. Later writes do not change it. */
  KvView view() {
    return hasChanges() ? new View() : before;
  }

  private Version versionOf(KvOp.Put put) {
    Version prior = before.get(put.key());
    Value value = put.value();
    Long lease = put.lease();
    return new Version(
        revision,
        value == null ? Objects.requireNonNull(prior).state() : new KeyState.Stored(value),
        KeyAge.after(prior, revision),
        lease == null ? Objects.requireNonNull(prior).lease() : lease);
  }

  private final class View implements KvView {
    private final int putCount = puts.size();
    private final int deletionCount = deletions.size();

    /** The new version of each pool that the deletions free. Built when a pool is read. */
    private @Nullable Map<Key, Version> freed;

    @Override
    public @Nullable Version get(Key key) {
      NumberedPut own = puts.get(key);
      if (own != null && own.number() < putCount) {
        return versionOf(own.put());
      }
      Version stored = deleted().anyMatch(range -> range.contains(key)) ? null : before.get(key);
      if (stored == null || !(stored.state() instanceof KeyState.Pool)) {
        return stored;
      }
      Version pool = freed().getOrDefault(key, stored);
      return pool.state().exists() ? pool : null;
    }

    private Map<Key, Version> freed() {
      if (freed == null) {
        freed = FreedPools.of(deleted().toList(), before, revision);
      }
      return freed;
    }

    @Override
    public ScanPage scan(KeyRange range, int rowsMax) {
      ScanPage page = before.scan(range, rowsMax);
      KeyRange covered = until(page.resumeAt(), range);
      return new ScanPage(
          merged(page.rows(), covered, Row::key, row -> row.version().state(), Row::new),
          page.resumeAt());
    }

    @Override
    public KeyPage scanKeys(KeyRange range, int rowsMax) {
      KeyPage page = before.scanKeys(range, rowsMax);
      List<KeyPage.Entry> entries =
          merged(
              page.entries(),
              until(page.resumeAt(), range),
              KeyPage.Entry::key,
              entry -> entry.header().state(),
              (key, version) -> new KeyPage.Entry(key, VersionHeader.of(version)));
      return new KeyPage(entries, page.resumeAt());
    }

    @Override
    public long count(KeyRange range) {
      return Iterators.size(new RowPages(this, range, false).rows());
    }

    private Stream<KeyRange> deleted() {
      return deletions.subList(0, deletionCount).stream();
    }

    private <T> List<T> merged(
        List<T> stored,
        KeyRange covered,
        Function<T, Key> keyOf,
        Function<T, KeyState> stateOf,
        BiFunction<Key, Version, T> written) {
      NavigableMap<Key, T> merged = new TreeMap<>();
      stored.forEach(each -> merged.put(keyOf.apply(each), each));
      if (stored.stream().map(stateOf).anyMatch(KeyState.Pool.class::isInstance)) {
        freed()
            .forEach((key, pool) ->
                merged.computeIfPresent(
                    key, (_, _) -> pool.state().exists() ? written.apply(key, pool) : null));
      }
      deleted().forEach(range -> within(merged, range).clear());
      within(puts, covered)
          .forEach((key, own) -> {
            if (own.number() < putCount) {
              merged.put(key, written.apply(key, versionOf(own.put())));
            }
          });
      return List.copyOf(merged.values());
    }
  }

  private static KeyRange until(@Nullable Key resumeAt, KeyRange range) {
    return resumeAt == null ? range : new KeyRange(range.start(), resumeAt);
  }

  private static <T> Map<Key, T> within(NavigableMap<Key, T> all, KeyRange range) {
    Key end = range.end();
    return end == null ? all.tailMap(range.start()) : all.subMap(range.start(), end);
  }
}
