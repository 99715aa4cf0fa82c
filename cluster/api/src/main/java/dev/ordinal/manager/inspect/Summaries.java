package dev.ordinal.manager.inspect;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first rows of a table.
 *
 * @param total how many rows match the query
 * @param now the manager's time, from which ages are counted
 * @param hasMore whether the archive has matches that the total lacks
 */
public record Summaries<T>(List<T> rows, int total, Moment now, boolean hasMore) {
  public static final int ROWS_DEFAULT = 50;
  public static final int ROWS_MAX = 10_000;

  public Summaries {
    rows = List.copyOf(rows);
  }

  /** Summarizes only the items that are shown. */
  static <S, T> Summaries<T> of(
      List<S> matching, @Nullable Integer limit, Moment now, Function<S, T> row) {
    return of(matching, Stream.empty(), limit, now, row);
  }

  /** The same with {@code older} matches, which are read only as far as they are shown. */
  static <S, T> Summaries<T> of(
      List<S> matching, Stream<S> older, @Nullable Integer limit, Moment now, Function<S, T> row) {
    int rows = limit == null ? ROWS_DEFAULT : limit;
    if (rows < 1 || rows > ROWS_MAX) {
      throw EcsException.invalid("limit is 1 to %d, not %d.", ROWS_MAX, rows);
    }
    int room = Math.max(0, rows - matching.size());
    List<S> read = older.limit(room + 1L).toList();
    return new Summaries<>(
        Stream.concat(matching.stream(), read.stream()).limit(rows).map(row).toList(),
        matching.size() + Math.min(room, read.size()),
        now,
        read.size() > room);
  }
}
