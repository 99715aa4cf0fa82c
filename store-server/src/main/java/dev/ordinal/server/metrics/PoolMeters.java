package dev.ordinal.server.metrics;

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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sums the pools under the configured prefixes. A scrape reads them, so commits pay nothing. */
final class PoolMeters {
  private static final PageLimit PAGE = new PageLimit(1_000, 1 << 20);

  /** Bounds the time that a scrape spends on one prefix. */
  private static final int PAGES_MAX = 128;

  private final List<String> prefixes;
  private final MultiGauge used;
  private final MultiGauge capacity;
  private final MultiGauge complete;

  PoolMeters(MeterRegistry registry, List<String> prefixes) {
    this.prefixes = prefixes;
    used = gauge(registry, "ordinal.pool.used", "Total use of the pools under a prefix");
    capacity =
        gauge(registry, "ordinal.pool.capacity", "Total capacity of the pools under a prefix");
    complete =
        gauge(
            registry,
            "ordinal.pool.sums.complete",
            "1 if every dimension under a prefix has its totals");
  }

  private static MultiGauge gauge(MeterRegistry registry, String name, String what) {
    return MultiGauge.builder(name).description(what).register(registry);
  }

  void refresh(SnapshotReader reader) {
    List<MultiGauge.Row<?>> uses = new ArrayList<>();
    List<MultiGauge.Row<?>> capacities = new ArrayList<>();
    List<MultiGauge.Row<?>> completeness = new ArrayList<>();
    for (String prefix : prefixes) {
      Tags tags = Tags.of("prefix", prefix);
      PoolSums sums = sums(reader, KeyRange.under(Key.of(prefix)));
      completeness.add(MultiGauge.Row.of(tags, sums != null && sums.hasAllDimensions() ? 1 : 0));
      if (sums != null) {
        sums.byDimension()
            .forEach((name, sum) -> {
              uses.add(MultiGauge.Row.of(tags.and("dimension", name), sum.used()));
              capacities.add(MultiGauge.Row.of(tags.and("dimension", name), sum.capacity()));
            });
      }
    }
    used.register(uses, true);
    capacity.register(capacities, true);
    complete.register(completeness, true);
  }

  /** Null if the range is too large, or if its snapshot was discarded during the scan. */
  private static @Nullable PoolSums sums(SnapshotReader reader, KeyRange range) {
    PoolSums sums = new PoolSums();
    long order = reader.lastOrder();
    Key next = range.start();
    for (int pages = 0; next != null && pages < PAGES_MAX; pages++) {
      ScanPage page;
      try {
        page = reader.scan(new KeyRange(next, range.end()), order, PAGE);
      } catch (NotRetained _) {
        return null;
      }
      for (Row row : page.rows()) {
        if (row.version().state() instanceof KeyState.Pool(var pool)) {
          sums.add(pool);
        }
      }
      next = page.resumeAt();
    }
    return next == null ? sums : null;
  }
}
