package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.google.common.collect.Lists;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads archived rows from the store, with a bounded cache.
 *
 * <p>It reads the present state, and leaves out what was archived after the caller's view. An
 * archived record never changes, so that is the state of the view, less what was trimmed since. The
 * view's own order ID may be below the floor.
 */
final class ArchiveReader {
  private static final int KEYS_MAX = 1_000;
  private static final int CACHE_BYTES = 16 << 20;
  private static final int ENTRY_BYTES = 250;

  private final OrdinalClient client;
  private final @Nullable Mirror mirror;
  private final AtomicReference<@Nullable Known> known = new AtomicReference<>();

  /** Holds rows that were read at the order ID {@code version} or later. */
  private record Known(HistoryId history, OrderId version, Cache<Key, Optional<Row>> rows) {}

  /** A {@code mirror} tells without a request whether the archive is empty or has changed. */
  ArchiveReader(OrdinalClient client, @Nullable Mirror mirror) {
    this.client = client;
    this.mirror = mirror;
  }

  OrdinalClient client() {
    return client;
  }

  /** Returns an order ID by which all that is archived in {@code view} was written. */
  private OrderId version(ReadView view) {
    ReadView mirrored = mirror == null ? null : mirror.peek();
    return mirrored == null || mirrored.order().isBefore(view.order())
        ? view.order()
        : mirrored.get(ArchiveKeys.BYTES).map(Row::modifiedAt).orElse(OrderId.NONE);
  }

  /** Returns whether there is a mirror, and it lacks this key. */
  boolean isOutsideMirror(Key key) {
    return mirror != null && (key.startsWith(ArchiveKeys.ROOT) || mirror.peek().get(key).isEmpty());
  }

  boolean mayHaveRows(ReadView view) {
    return !version(view).equals(OrderId.NONE);
  }

  Map<Key, Row> getAll(ReadView view, Collection<Key> keys) {
    Map<Key, Row> rows = new HashMap<>();
    cache(view)
        .getAll(keys, this::read)
        .forEach((key, row) ->
            row.filter(each -> isIn(view, each)).ifPresent(each -> rows.put(key, each)));
    return rows;
  }

  private Cache<Key, Optional<Row>> cache(ReadView view) {
    OrderId version = version(view);
    Known last = known.get();
    if (last == null || !last.version.equals(version) || !last.history.equals(view.history())) {
      last =
          new Known(
              view.history(),
              version,
              Caffeine.newBuilder()
                  .executor(Runnable::run)
                  .maximumWeight(CACHE_BYTES)
                  .weigher(ArchiveReader::weight)
                  .build());
      known.set(last);
    }
    return last.rows;
  }

  private static int weight(Key key, Optional<Row> row) {
    return ENTRY_BYTES
        + (row.isPresent() && row.get().content() instanceof Value value ? value.size() : 0);
  }

  private Map<Key, Optional<Row>> read(Set<? extends Key> keys) {
    Map<Key, Optional<Row>> rows = new LinkedHashMap<>();
    try {
      for (List<Key> some : Lists.<Key>partition(List.copyOf(keys), KEYS_MAX)) {
        Map<Key, Row> found = client.snapshot().getAll(some);
        some.forEach(key -> rows.put(key, Optional.ofNullable(found.get(key))));
      }
    } catch (OrdinalException failure) {
      throw StoreErrors.failed(failure);
    }
    return rows;
  }

  Stream<Row> scan(ReadView view, KeyRange range, int pageRows) {
    return client.snapshot().scan(range, pageRows).filter(row -> isIn(view, row));
  }

  static boolean isIn(ReadView view, Row row) {
    return !view.order().isBefore(row.modifiedAt());
  }
}
