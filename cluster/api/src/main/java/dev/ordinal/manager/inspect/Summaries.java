package dev.ordinal.manager.inspect;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The first rows of a table.
 *
 * @param total how many rows match the query
 * @param now the manager's time, from which ages are counted
 */
public record Summaries<T>(List<T> rows, int total, Moment now) {
  public static final int ROWS_DEFAULT = 50;
  public static final int ROWS_MAX = 10_000;

  public Summaries {
    rows = List.copyOf(rows);
  }

  /** Summarizes only the items that are shown. */
  static <S, T> Summaries<T> of(
      List<S> matching, @Nullable Integer limit, Moment now, Function<S, T> row) {
    int rows = limit == null ? ROWS_DEFAULT : limit;
    if (rows < 1 || rows > ROWS_MAX) {
      throw EcsException.invalid("limit is 1 to %d, not %d.", ROWS_MAX, rows);
    }
    return new Summaries<>(matching.stream().limit(rows).map(row).toList(), matching.size(), now);
  }
}
