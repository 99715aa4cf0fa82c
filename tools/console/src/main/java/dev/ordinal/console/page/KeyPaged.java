package dev.ordinal.console.page;

import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.console.view.KeyNames;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list in the order of keys.
 *
 * @param next the key at which the next page begins; null on the last page
 */
record KeyPaged<T>(List<T> items, @Nullable String next) {
  static final int ITEMS_MAX = 50;

  /** What is wanted may be rare among the rows, so a search ends after reading this much. */
  static final long SEARCHED_BYTES_MAX = 64 << 20;

  /** What reading a row costs beside its key and value. */
  private static final int ROW_BYTES = 256;

  /** Reads until it has {@code count} wanted rows, or has read {@code bytesMax}. */
  static KeyPaged<Row> search(
      ReadableKeys keys,
      Function<KeyRange, Stream<Row>> read,
      Predicate<Row> isWanted,
      long count,
      long bytesMax) {
    List<Row> items = new ArrayList<>();
    long bytes = 0;
    for (KeyRange range : keys.ranges()) {
      for (Iterator<Row> rows = read.apply(range).iterator(); rows.hasNext(); ) {
        Row row = rows.next();
        if (items.size() == count || bytes >= bytesMax) {
          return new KeyPaged<>(items, KeyNames.of(row.key()));
        } else if (isWanted.test(row)) {
          items.add(row);
        }
        bytes += bytes(row);
      }
    }
    return new KeyPaged<>(items, null);
  }

  private static long bytes(Row row) {
    long keyBytes = row.key().toBytes().length;
    return ROW_BYTES + keyBytes + (row.content() instanceof Value value ? value.size() : 0);
  }

  <R> KeyPaged<R> map(Function<T, R> shown) {
    return new KeyPaged<>(items.stream().map(shown).toList(), next);
  }
}
