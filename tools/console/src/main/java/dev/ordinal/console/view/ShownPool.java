package dev.ordinal.console.view;

import dev.ordinal.client.Pool;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A resource pool, or an exclusive name.
 *
 * @param allocations including reservations
 */
public record ShownPool(
    List<Dimension> dimensions,
    Map<String, String> labels,
    long allocations,
    boolean name,
    boolean closed,
    boolean reserved,
    boolean overcommitted) {
  /** A capacity this large stands for no limit. */
  private static final long UNLIMITED = 1L << 62;

  /**
   * One dimension of a pool. Numbers are text, because JavaScript rounds large ones.
   *
   * @param used without what is reserved
   * @param free neither used nor reserved; null if it has no limit
   * @param capacity null if it has no limit
   */
  public record Dimension(
      String name,
      String used,
      String reserved,
      @Nullable String free,
      @Nullable String capacity) {}

  public static ShownPool of(Pool pool) {
    return new ShownPool(
        pool.dimensions().stream().map(name -> dimension(pool, name)).toList(),
        Redaction.labels(pool.labels()),
        pool.allocations(),
        pool.isName(),
        pool.isClosed() && !pool.isName(),
        pool.isReserved(),
        pool.isOvercommitted());
  }

  private static Dimension dimension(Pool pool, String name) {
    long reserved = pool.reserved().get(name);
    long capacity = pool.capacity().get(name);
    return new Dimension(
        name,
        Long.toString(pool.used().get(name) - reserved),
        Long.toString(reserved),
        isUnlimited(capacity) ? null : Long.toString(pool.free(name)),
        isUnlimited(capacity) ? null : Long.toString(capacity));
  }

  static boolean isUnlimited(long capacity) {
    return capacity >= UNLIMITED;
  }
}
