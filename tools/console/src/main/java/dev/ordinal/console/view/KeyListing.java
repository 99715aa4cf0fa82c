package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The keys under a prefix, with longer ones folded at their next slash.
 *
 * @param next the key at which the next page begins; null: this is the last page
 */
public record KeyListing(List<Entry> entries, @Nullable String next) {
  private static final int ENTRIES_MAX = 50;

  /** After this many rows of one folder, a new scan behind it is cheaper than reading on. */
  private static final int SKIPPED_MAX = 32;

  /** A listing skips most rows of large folders, so it fetches few at a time. */
  private static final int PAGE_ROWS = 64;

  /**
   * A key or a folder.
   *
   * @param content null for a folder
   */
  public record Entry(String key, @Nullable ShownContent content, long modifiedAt) {}

  /** A listing of only these folders. */
  public static KeyListing ofFolders(List<Key> prefixes) {
    return new KeyListing(prefixes.stream().map(KeyListing::folder).toList(), null);
  }

  /**
   * Lists one page.
   *
   * @param prefix empty: all keys
   * @param first the {@link #next} of the page before
   */
  public static KeyListing of(Snapshot view, Optional<Key> prefix, Optional<Key> first) {
    KeyRange all = prefix.map(KeyRange::prefix).orElseGet(KeyRange::all);
    int depth = prefix.map(key -> key.toBytes().length).orElse(0);
    Iterator<Row> rows = scan(view, all, first.filter(all::contains).orElseGet(all::start));
    List<Entry> entries = new ArrayList<>();
    Key folder = null;
    int skipped = 0;
    while (rows.hasNext()) {
      Row row = rows.next();
      if (folder != null && row.key().startsWith(folder)) {
        skipped++;
        rows = skipped < SKIPPED_MAX ? rows : scan(view, all, KeyRange.prefix(folder).end());
      } else if (entries.size() == ENTRIES_MAX) {
        return new KeyListing(entries, KeyNames.of(row.key()));
      } else {
        folder = folderOf(row.key(), depth);
        skipped = 0;
        entries.add(folder == null ? entry(row) : folder(folder));
      }
    }
    return new KeyListing(entries, null);
  }

  private static Iterator<Row> scan(Snapshot view, KeyRange all, @Nullable Key start) {
    return start == null || !all.contains(start)
        ? Collections.emptyIterator()
        : view.scan(new KeyRange(start, all.end()), PAGE_ROWS).iterator();
  }

  private static @Nullable Key folderOf(Key key, int depth) {
    byte[] bytes = key.toBytes();
    for (int i = depth; i < bytes.length; i++) {
      if (bytes[i] == '/') {
        return Key.of(Arrays.copyOf(bytes, i + 1));
      }
    }
    return null;
  }

  private static Entry folder(Key prefix) {
    return new Entry(KeyNames.of(prefix), null, 0);
  }

  private static Entry entry(Row row) {
    return new Entry(
        KeyNames.of(row.key()),
        ShownContent.of(row.key(), row.content(), ShownContent.BRIEF),
        row.modifiedAt().value());
  }
}
