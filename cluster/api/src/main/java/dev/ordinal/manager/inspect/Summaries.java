package dev.ordinal.manager.inspect;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.List;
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

  /** Reads the matches only as far as they are shown. */
  static <T> Summaries<T> of(Matches<T> matches, @Nullable Integer limit, Moment now) {
    int rows = limit == null ? ROWS_DEFAULT : limit;
    if (rows < 1 || rows > ROWS_MAX) {
      throw EcsException.invalid("limit is 1 to %d, not %d.", ROWS_MAX, rows);
    }
    List<T> live = matches.live();
    int wanted = Math.max(0, rows - live.size());
    List<T> read = matches.older().limit(wanted + 1L).toList();
    return new Summaries<>(
        Stream.concat(live.stream(), read.stream()).limit(rows).toList(),
        live.size() + Math.min(wanted, read.size()),
        now,
        read.size() > wanted);
  }

  /** Returns whether more rows match. */
  public boolean lacksRows() {
    return hasMore || total > rows.size();
  }
}
