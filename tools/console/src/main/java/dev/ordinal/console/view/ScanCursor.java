package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the first keys of ascending ranges of a snapshot, with few scans. */
final class ScanCursor {
  /** After this many skipped rows, a new scan is cheaper than reading on. */
  private static final int SKIPPED_MAX = 32;

  /** A listing skips most rows of large folders, so it fetches few at a time. */
  private static final int PAGE_ROWS = 64;

  private final Snapshot view;
  private Iterator<Row> rows = Collections.emptyIterator();
  private @Nullable KeyRange scanned;
  private @Nullable Row last;

  ScanCursor(Snapshot view) {
    this.view = view;
  }

  /** The range must start after the last key that was found. */
  Optional<Key> first(KeyRange range) {
    if (scanned == null || !Objects.equals(scanned.end(), range.end())) {
      scan(range);
    }
    for (int skipped = 1; rows.hasNext(); skipped++) {
      last = rows.next();
      if (range.contains(last.key())) {
        return Optional.of(last.key());
      } else if (skipped == SKIPPED_MAX) {
        scan(range);
      }
    }
    return Optional.empty();
  }

  private void scan(KeyRange range) {
    scanned = range;
    rows = view.scan(range, PAGE_ROWS).iterator();
  }

  /** The row of a key, if that is the last one that was found. */
  Optional<Row> row(Key key) {
    return Optional.ofNullable(last).filter(row -> row.key().equals(key));
  }
}
