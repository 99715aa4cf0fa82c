package dev.ordinal.console.view;

import java.util.List;
import java.util.function.Function;

/**
 * One page of a long list.
 *
 * @param total the length of the whole list
 * @param size the most items that a page has
 */
public record Paged<T>(int total, int offset, int size, List<T> items) {
  private static final int SIZE = 50;

  /** The page that begins at {@code offset}; the last one if the list has become too short. */
  public static <T> Paged<T> of(List<T> all, long offset) {
    int last = Math.max(0, all.size() - 1) / SIZE * SIZE;
    int start = offset < all.size() ? (int) offset : last;
    return new Paged<>(
        all.size(),
        start,
        SIZE,
        List.copyOf(all.subList(start, Math.min(all.size(), start + SIZE))));
  }

  <R> Paged<R> map(Function<T, R> shown) {
    return new Paged<>(total, offset, size, items.stream().map(shown).toList());
  }
}
