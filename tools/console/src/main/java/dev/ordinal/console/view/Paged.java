package dev.ordinal.console.view;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a long list.
 *
 * @param total the length of the whole list
 * @param size the most items that a page has
 */
public record Paged<T>(int total, int offset, int size, List<T> items) {
  private static final int SIZE = 25;

  /** The page that begins at {@code offset}; the last one if the list has become too short. */
  public static <T> Paged<T> of(List<T> all, long offset) {
    return of(all.stream(), all.size(), offset);
  }

  /** The same for a stream of {@code total} items, which is read only to the end of the page. */
  static <T> Paged<T> of(Stream<T> all, int total, long offset) {
    int last = Math.max(0, total - 1) / SIZE * SIZE;
    int start = offset < total ? (int) offset : last;
    return new Paged<>(
        total, start, SIZE, all.skip(start).limit(Math.min(SIZE, total - start)).toList());
  }

  <R> Paged<R> map(Function<T, R> shown) {
    return new Paged<>(total, offset, size, items.stream().map(shown).toList());
  }
}
