package dev.ordinal.server.etcd.service;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.store.KeyPage;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.etcd.kv.KvView;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the store as a {@link KvView}.
 *
 * @param remaining how many keys the next page of a list will find in its range. Without it, every
 *     page would count the whole rest again
 */
record StoredView(SnapshotReader reader, long revision, Cache<Rest, Long> remaining)
    implements KvView {
  private static final int LISTS_MAX = 256;

  /** The part of a list that follows a page. */
  record Rest(KeyRange keys, long revision) {}

  static Cache<Rest, Long> newCache() {
    return Caffeine.newBuilder().maximumSize(LISTS_MAX).executor(Runnable::run).build();
  }

  @Override
  public @Nullable Version get(Key key) {
    return reader.get(key, revision);
  }

  @Override
  public ScanPage scan(KeyRange range, int rowsMax) {
    return reader.scan(range, revision, new PageLimit(rowsMax, PAGE_BYTES));
  }

  @Override
  public KeyPage scanKeys(KeyRange range, int rowsMax) {
    KeyPage page = reader.scanKeys(range, revision, rowsMax);
    long bytes = 0;
    for (int i = 0; i < page.entries().size(); i++) {
      Key key = page.entries().get(i).key();
      bytes += key.length();
      if (bytes > PAGE_BYTES) {
        return new KeyPage(page.entries().subList(0, i), key);
      }
    }
    return page;
  }

  @Override
  public long count(KeyRange range) {
    return reader.count(range, revision);
  }

  @Override
  public long countAfter(KeyRange range, Key last, long seen) {
    KeyRange rest = new KeyRange(last.successor(), range.end());
    Long known = remaining.getIfPresent(new Rest(range, revision));
    long count = known == null ? count(rest) : known - seen;
    if (count > seen) {
      remaining.put(new Rest(rest, revision), count);
    }
    return count;
  }
}
