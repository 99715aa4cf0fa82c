package dev.ordinal.console.view;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys under a prefix, with longer ones folded at their next slash.
 *
 * @param next the key at which the next page begins; null: this is the last page
 */
public record KeyListing(List<Entry> entries, @Nullable String next) {
  private static final int ENTRIES_MAX = 50;

  /**
   * A key or a folder.
   *
   * @param content null for a folder
   */
  public record Entry(String key, @Nullable ShownContent content, long modifiedAt) {}

  /** Finds some keys of an earlier moment faster than the store. */
  public interface Index {
    /** The first key of a range. {@code stored} finds it where the index does not apply. */
    Optional<Key> firstKey(
        ReadView snapshot, KeyRange range, Function<KeyRange, Optional<Key>> stored);
  }

  /** A listing of only these folders and rows. */
  public static KeyListing ofParts(List<Key> prefixes, Collection<Row> rows) {
    SortedMap<Key, Entry> entries = new TreeMap<>();
    prefixes.forEach(prefix -> entries.put(prefix, folder(prefix)));
    rows.forEach(row -> entries.put(row.key(), entry(row)));
    return new KeyListing(List.copyOf(entries.values()), null);
  }

  /**
   * Lists one page.
   *
   * @param prefix empty: all keys
   * @param first the {@link #next} of the page before
   * @param index empty: the store finds all keys
   */
  public static KeyListing of(
      Snapshot view, Optional<Key> prefix, Optional<Key> first, Optional<Index> index) {
    KeyRange all = prefix.map(KeyRange::prefix).orElseGet(KeyRange::all);
    int depth = prefix.map(key -> key.toBytes().length).orElse(0);
    ScanCursor cursor = new ScanCursor(view);
    Function<KeyRange, Optional<Key>> finder =
        index.isEmpty() ? cursor::first : range -> index.get().firstKey(view, range, cursor::first);
    SortedMap<Key, Entry> entries = new TreeMap<>();
    List<Key> unread = new ArrayList<>();
    Optional<Key> next =
        rest(all, first.filter(all::contains).orElseGet(all::start)).flatMap(finder);
    for (int count = 0; count < ENTRIES_MAX && next.isPresent(); count++) {
      Key key = next.get();
      Key folder = folderOf(key, depth);
      if (folder == null) {
        cursor.row(key).ifPresentOrElse(row -> entries.put(key, entry(row)), () -> unread.add(key));
      } else {
        entries.put(folder, folder(folder));
      }
      next =
          rest(all, folder == null ? successor(key) : KeyRange.prefix(folder).end())
              .flatMap(finder);
    }
    view.getAll(unread).forEach((key, row) -> entries.put(key, entry(row)));
    return new KeyListing(List.copyOf(entries.values()), next.map(KeyNames::of).orElse(null));
  }

  private static Optional<KeyRange> rest(KeyRange all, @Nullable Key start) {
    return Optional.ofNullable(start)
        .filter(all::contains)
        .map(key -> new KeyRange(key, all.end()));
  }

  /** The least key after this one; null: there is none. */
  private static @Nullable Key successor(Key key) {
    byte[] bytes = key.toBytes();
    return bytes.length < Key.BYTES_MAX
        ? Key.of(Arrays.copyOf(bytes, bytes.length + 1))
        : KeyRange.prefix(key).end();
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
        KeyNames.of(row.key()), ShownContent.of(row, ShownContent.BRIEF), row.modifiedAt().value());
  }
}
