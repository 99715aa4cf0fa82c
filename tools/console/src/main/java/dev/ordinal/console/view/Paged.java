package dev.ordinal.console.view;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * One page of a long list.
 *
 * @param total the length of the whole list
 * @param size the most items that a page has
 */
public record Paged<T>(int total, int offset, int size, List<T> items) {
  public static final int SIZE = 25;
  private static final int STREAMED_MAX = 10_000;

  /** The page that begins at {@code offset}; the last one if the list has become too short. */
  public static <T> Paged<T> of(List<T> all, long offset) {
    return of(_ -> all, all.size(), offset);
  }

  /**
   * The same for {@code total} items that are read only to the end of the page.
   *
   * @param first returns the items from the start, at least as many as it is asked for
   */
  public static <T> Paged<T> of(IntFunction<List<T>> first, int total, long offset) {
    int last = Math.max(0, total - 1) / SIZE * SIZE;
    int start = offset < total ? (int) offset : last;
    int end = Math.min(total, start + SIZE);
    return new Paged<>(total, start, SIZE, List.copyOf(first.apply(end).subList(start, end)));
  }

  /** Reads a stream of unknown length only through the next page, which is where the total ends. */
  public static <T> Paged<T> ofFirst(Stream<T> all, long offset) {
    return of(all.limit(Math.min(STREAMED_MAX, offset + 2 * SIZE)).toList(), offset);
  }

  public <R> Paged<R> map(Function<T, R> shown) {
    return with(items.stream().map(shown).toList());
  }

  public <R> Paged<R> with(List<R> shown) {
    return new Paged<>(total, offset, size, shown);
  }
}
