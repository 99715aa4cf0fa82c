package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.store.KeyPage;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import org.jspecify.annotations.Nullable;

/** The keys as of one revision. */
public interface KvView {
  /** About the most bytes of a page. */
  int PAGE_BYTES = 1 << 20;

  /** Null if the key does not exist. */
  @Nullable Version get(Key key);

  /** The first page of {@code range}. It has about {@code rowsMax} rows at most. */
  ScanPage scan(KeyRange range, int rowsMax);

  /** The same without reading values. */
  KeyPage scanKeys(KeyRange range, int rowsMax);

  long count(KeyRange range);

  /**
   * The number of keys of {@code range} after {@code last}.
   *
   * @param seen the number of keys through {@code last}
   */
  default long countAfter(KeyRange range, Key last, long seen) {
    return count(new KeyRange(last.successor(), range.end()));
  }
}
