package dev.ordinal.chaos.history;

import java.util.List;
import java.util.stream.Stream;

/** The rows that the store has listed as the holders of a pool. */
public record HolderListing(String pool, List<SeenRow> listed) {
  /** The keys of the pools among {@code rows}. */
  public static List<String> poolsIn(List<SeenRow> rows) {
    return rows.stream()
        .filter(row -> row.content() instanceof SeenContent.Pool)
        .map(SeenRow::key)
        .toList();
  }

  /** Those of {@code rows} that hold the pool. */
  public List<SeenRow> holdersIn(List<SeenRow> rows) {
    return rows.stream()
        .filter(row -> row.content().held().stream().anyMatch(each -> each.pool().equals(pool)))
        .toList();
  }

  /**
   * What the listing claims about the state at {@code order}, which was current before it began. A
   * listing has no order ID of its own, so only rows that have not changed since can be judged. A
   * row that it wrongly lists or omits is missing from the read.
   *
   * @param unchanged the rows that were the same at {@code order} and after the listing
   */
  public SeenOperation.Read asRead(Span span, long order, List<SeenRow> unchanged) {
    List<SeenRow> old = listed.stream().filter(row -> row.since() <= order).toList();
    List<Range> keys =
        Stream.concat(old.stream(), holdersIn(unchanged).stream())
            .map(row -> Range.of(row.key()))
            .distinct()
            .toList();
    return new SeenOperation.Read(span, false, new Reading(order, keys), holdersIn(old));
  }
}
