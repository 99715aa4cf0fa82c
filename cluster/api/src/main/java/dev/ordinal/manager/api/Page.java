package dev.ordinal.manager.api;

import com.google.common.base.Strings;
import dev.ordinal.manager.model.EcsException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Part of a long list.
 *
 * @param nextToken requests the next part; null: this is the last
 */
public record Page<T>(List<T> items, @Nullable String nextToken) {
  public static final int SIZE_MAX = 100;

  /** The requested part: its size, by default 100, and where it begins, by default at the start. */
  public interface Asked {
    @Nullable Integer maxResults();

    @Nullable String nextToken();

    /** Whether SDKs send 0 for this operation when the caller sets no size. */
    default boolean takesZeroForDefault() {
      return false;
    }

    private int size() {
      Integer maxResults = maxResults();
      if (maxResults == null || (maxResults == 0 && takesZeroForDefault())) {
        return SIZE_MAX;
      } else if (maxResults < 1 || maxResults > SIZE_MAX) {
        throw EcsException.invalid("maxResults is 1 to %d, not %d.", SIZE_MAX, maxResults);
      }
      return maxResults;
    }

    /** The last item of the part before; empty: none. */
    default String after() {
      String nextToken = Strings.nullToEmpty(nextToken());
      try {
        return new String(Base64.getUrlDecoder().decode(nextToken), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException malformed) {
        throw EcsException.invalid("Invalid token specified.");
      }
    }
  }

  /**
   * Returns the requested part of {@code all}. Items added or removed between two requests cause
   * neither repeated nor missing items.
   *
   * @param all may leave out what comes before {@link Asked#after}; it is read only as far as
   *     needed
   * @param key the sort key of {@code all}
   */
  public static <T> Page<T> of(
      Stream<T> all, Function<T, String> key, boolean descending, Asked asked) {
    int size = asked.size();
    String after = asked.after();
    List<T> items =
        all.filter(item -> after.isEmpty() || isAfter(key.apply(item), after, descending))
            .limit(size + 1L)
            .toList();
    if (items.size() <= size) {
      return new Page<>(items, null);
    }
    List<T> part = List.copyOf(items.subList(0, size));
    return new Page<>(part, token(key.apply(part.getLast())));
  }

  /**
   * Returns the requested part of those that are {@code wanted}, ascending. After {@code readMax}
   * items the part ends, even if it is empty.
   */
  public static <T> Page<T> searching(
      Stream<T> all, Predicate<T> wanted, int readMax, Function<T, String> key, Asked asked) {
    AtomicInteger read = new AtomicInteger();
    AtomicReference<String> last = new AtomicReference<>("");
    Page<T> page =
        of(
            all.takeWhile(_ -> read.incrementAndGet() <= readMax)
                .peek(item -> last.set(key.apply(item)))
                .filter(wanted),
            key,
            false,
            asked);
    return page.nextToken == null && read.get() > readMax
        ? new Page<>(page.items, token(last.get()))
        : page;
  }

  private static String token(String last) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(last.getBytes(StandardCharsets.UTF_8));
  }

  private static boolean isAfter(String key, String last, boolean descending) {
    return descending ? key.compareTo(last) < 0 : key.compareTo(last) > 0;
  }
}
