package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import java.util.Arrays;
import java.util.Comparator;

/**
 * Which keys of a range are returned, and in which order.
 *
 * @param limit 0 or less: none. It applies after the filters and the order
 * @param modified filters by mod revision
 * @param created filters by create revision
 */
public record RangeOptions(
    long limit, Detail detail, SortBy sortBy, boolean descending, Span modified, Span created) {
  /** Everything, ascending by key. */
  public static final RangeOptions ALL =
      new RangeOptions(0, Detail.VALUES, SortBy.KEY, false, Span.ANY, Span.ANY);

  /** Only the number of keys. */
  static final RangeOptions COUNT =
      new RangeOptions(0, Detail.COUNT, SortBy.KEY, false, Span.ANY, Span.ANY);

  /** How much is returned. */
  public enum Detail {
    COUNT,
    KEYS,
    VALUES
  }

  /** The field to sort by. Ties are ascending by key. */
  public enum SortBy {
    KEY,
    VERSION,
    CREATE_REVISION,
    MOD_REVISION,
    VALUE
  }

  /** Inclusive bounds; 0 means no bound. */
  public record Span(long min, long max) {
    public static final Span ANY = new Span(0, 0);

    boolean contains(long revision) {
      return (min == 0 || revision >= min) && (max == 0 || revision <= max);
    }
  }

  boolean isInKeyOrder() {
    return sortBy == SortBy.KEY && !descending;
  }

  boolean hasFilter() {
    return !modified.equals(Span.ANY) || !created.equals(Span.ANY);
  }

  boolean admits(Version version) {
    return modified.contains(version.order()) && created.contains(version.knownAge().createdAt());
  }

  Comparator<Row> order() {
    Comparator<Row> byKey = Comparator.comparing(Row::key);
    Comparator<Row> ascending =
        switch (sortBy) {
          case KEY -> byKey;
          case VERSION -> Comparator.comparingLong(row -> row.version().knownAge().writes());
          case CREATE_REVISION ->
              Comparator.comparingLong(row -> row.version().knownAge().createdAt());
          case MOD_REVISION -> Comparator.comparingLong(row -> row.version().order());
          case VALUE ->
              Comparator.comparing(
                  row -> EtcdKeys.valueOf(row.version().state()).bytes(), Arrays::compareUnsigned);
        };
    return (descending ? ascending.reversed() : ascending).thenComparing(byKey);
  }
}
