package dev.ordinal.manager.catalog;

import com.google.common.collect.Sets;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists archived rows that were written together, and that are deleted together. Its key sorts by
 * the time of its last end, so trimming reads only the oldest bundles.
 *
 * <p>Invariant: each counter of {@link Keys#ARCHIVE_SIZE} is the sum of all bundles. They are
 * counters because a full store still accepts an addition beside a deletion.
 *
 * @param counter the key of the counter that includes its {@code records}
 * @param bytes those of its keys and values
 */
@Internal
public record Bundle(List<String> keys, String counter, int records, long bytes) {
  /** Says what a bundle holds. */
  public enum Kind {
    TASKS,
    /** The large requests of jobs. */
    REQUESTS,
    JOBS,
    /** See {@link Receipts}. */
    RECEIPTS;

    /** The kinds that a full archive deletes first. */
    public static final Set<Kind> DETAILS = Sets.immutableEnumSet(TASKS, REQUESTS);

    /** The kinds that say whether and how work has ended. */
    public static final Set<Kind> OUTCOMES = Sets.immutableEnumSet(JOBS, RECEIPTS);

    public Key key(long endMillis, String name) {
      return ArchiveKeys.key(
          "bundles", name().toLowerCase(Locale.ROOT), ArchiveKeys.sortable(endMillis), name);
    }

    /** Returns the keys of the bundles whose records all ended before this time. */
    public KeyRange before(long millis) {
      return new KeyRange(key(0, ""), key(Math.max(1, millis), ""));
    }
  }

  /** Returns when the last record of the bundle with this key ended. */
  public static long endMillis(Key key) {
    return Long.parseLong(Keys.parts(key).reversed().get(1));
  }

  /** Creates those counters that are missing. Call it once in a transaction that writes bundles. */
  public static void createCounters(Draft draft, Stream<Key> counters) {
    Stream.concat(Stream.of(ArchiveKeys.BYTES), counters)
        .distinct()
        .filter(key -> draft.view().get(key).isEmpty())
        .forEach(key ->
            draft
                .writes()
                .operation(
                    Operation.createCounter(key, new Counter(0, Long.MIN_VALUE, Long.MAX_VALUE))));
  }

  /** Writes {@code rows} as the bundle with this key. */
  public static void write(Draft draft, Key key, Map<Key, Value> rows, Key counter, int records) {
    long bytes = key.toBytes().length;
    for (Map.Entry<Key, Value> row : rows.entrySet()) {
      draft.writes().put(row.getKey(), row.getValue());
      bytes += 2L * row.getKey().toBytes().length + row.getValue().size(); // It lists the key too.
    }
    Bundle bundle =
        new Bundle(rows.keySet().stream().map(Key::text).toList(), counter.text(), records, bytes);
    draft.writes().put(key, Documents.write(bundle));
    draft.writes().add(ArchiveKeys.BYTES, bytes);
    draft.writes().add(counter, records);
  }

  /**
   * Deletes a bundle with its rows, unless it is gone. The draft is one of a {@link DirectStore}.
   */
  public static void delete(Draft draft, Key key) {
    draft
        .view()
        .get(key)
        .ifPresent(row -> {
          draft.writes().delete(key);
          draft
              .documents()
              .tryReadPart(row, Bundle.class)
              .ifPresent(bundle -> bundle.deleteRows(draft));
        });
  }

  private void deleteRows(Draft draft) {
    keys.stream()
        .map(Key::of)
        .filter(key -> key.startsWith(ArchiveKeys.ROOT))
        .forEach(draft.writes()::delete);
    subtract(draft, ArchiveKeys.BYTES, bytes);
    subtract(draft, Key.of(counter), records);
  }

  /** A counter that was deleted by hand must not keep a bundle for ever. */
  private static void subtract(Draft draft, Key counter, long amount) {
    draft.view().get(counter).ifPresent(_ -> draft.writes().add(counter, -amount));
  }

  /** Deletes these bundles, in as many transactions as it takes. */
  public static void deleteAll(DirectStore store, List<Key> keys) {
    for (int done = 0; done < keys.size(); ) {
      List<Key> rest = keys.subList(done, keys.size());
      done +=
          store.change(draft -> {
            var _ = draft.view().getAll(rest);
            return draft.changeSome(rest, Bundle::delete);
          });
    }
  }
}
