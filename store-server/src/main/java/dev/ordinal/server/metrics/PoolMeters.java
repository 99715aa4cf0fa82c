package dev.ordinal.server.metrics;

import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.read.SnapshotReader;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.ToDoubleFunction;

/**
 * Shows the pools under the configured prefixes: summed, or one by one if the prefix ends in a
 * star. A scrape reads them, so commits pay nothing.
 */
final class PoolMeters {
  /** The dimensions of all pools that are shown one by one. Each is three time series. */
  static final int SINGLE_DIMENSIONS_MAX = 2_048;

  private static final String EACH = "*";
  private static final PageLimit PAGE = new PageLimit(1_000, 1 << 20);

  /** Bounds the time that a scrape spends on one prefix. */
  private static final int PAGES_MAX = 128;

  private final List<String> prefixes;
  private final MultiGauge used;
  private final MultiGauge reserved;
  private final MultiGauge capacity;
  private final MultiGauge complete;

  PoolMeters(MeterRegistry registry, List<String> prefixes) {
    this.prefixes = prefixes;
    used = gauge(registry, "ordinal.pool.used", "Use of pools, without their reservations");
    reserved = gauge(registry, "ordinal.pool.reserved", "What reservations claim of pools");
    capacity = gauge(registry, "ordinal.pool.capacity", "Capacity of pools");
    complete =
        gauge(
            registry,
            "ordinal.pool.sums.complete",
            "1 if no dimension or pool under a prefix is left out");
  }

  private static MultiGauge gauge(MeterRegistry registry, String name, String what) {
    return MultiGauge.builder(name).description(what).register(registry);
  }

  void refresh(SnapshotReader reader) {
    Map<Tags, PoolSums.Sum> sums = new LinkedHashMap<>();
    Map<Tags, PoolSums.Sum> singles = new LinkedHashMap<>();
    List<MultiGauge.Row<?>> completeness = new ArrayList<>();
    for (String prefix : prefixes) {
      boolean isComplete =
          prefix.endsWith(EACH) ? addEach(reader, prefix, singles) : addSums(reader, prefix, sums);
      completeness.add(MultiGauge.Row.of(Tags.of("prefix", prefix), isComplete ? 1 : 0));
    }
    sums.putAll(singles);
    show(used, sums, PoolSums.Sum::used);
    show(reserved, sums, PoolSums.Sum::reserved);
    show(capacity, sums, PoolSums.Sum::capacity);
    complete.register(completeness, true);
  }

  private static void show(
      MultiGauge gauge, Map<Tags, PoolSums.Sum> series, ToDoubleFunction<PoolSums.Sum> figure) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    series.forEach((tags, sum) -> rows.add(MultiGauge.Row.of(tags, figure.applyAsDouble(sum))));
    gauge.register(rows, true);
  }

  /** Returns whether it has added every dimension. It adds none if it cannot read all pools. */
  private static boolean addSums(
      SnapshotReader reader, String prefix, Map<Tags, PoolSums.Sum> series) {
    PoolSums sums = new PoolSums();
    boolean isRead =
        visit(
            reader,
            prefix,
            (_, pool) -> {
              sums.add(pool);
              return true;
            });
    if (isRead) {
      sums.byDimension().forEach((name, sum) -> series.put(tags(prefix, "", name), sum));
    }
    return isRead && sums.hasAllDimensions();
  }

  /** Returns whether it has added every pool. */
  private static boolean addEach(
      SnapshotReader reader, String pattern, Map<Tags, PoolSums.Sum> series) {
    String prefix = pattern.substring(0, pattern.length() - EACH.length());
    return visit(
        reader,
        prefix,
        (key, pool) -> {
          boolean fits = series.size() + pool.dimensions() <= SINGLE_DIMENSIONS_MAX;
          for (int i = 0; fits && i < pool.dimensions(); i++) {
            series.put(tags(pattern, key.toString(), pool.name(i)), PoolSums.Sum.of(pool, i));
          }
          return fits;
        });
  }

  /** All series of a metric need the same tags. To Prometheus, an empty one is absent. */
  private static Tags tags(String prefix, String pool, String dimension) {
    return Tags.of("prefix", prefix, "pool", pool, "dimension", dimension);
  }

  /**
   * Passes the pools under {@code prefix} to {@code each}. Returns false as soon as that does, if
   * the range is too large, or if its snapshot is discarded during the scan.
   */
  private static boolean visit(
      SnapshotReader reader, String prefix, BiPredicate<Key, ResourcePool> each) {
    KeyRange range = KeyRange.under(Key.of(prefix));
    long order = reader.lastOrder();
    Key next = range.start();
    for (int pages = 0; next != null && pages < PAGES_MAX; pages++) {
      ScanPage page;
      try {
        page = reader.scan(new KeyRange(next, range.end()), order, PAGE);
      } catch (NotRetained _) {
        return false;
      }
      for (Row row : page.rows()) {
        if (row.version().state() instanceof KeyState.Pool(var pool)
            && !each.test(row.key(), pool)) {
          return false;
        }
      }
      next = page.resumeAt();
    }
    return next == null;
  }
}
