package dev.ordinal.bench.load;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.SystemFailure;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Reads of pages, which are measured, beside a steady rate of puts to the same keys. */
record PagesUnderWrites(Lanes readers, Publisher writer) implements RowLoad {
  private static final int PAGE_ROWS = 500;

  /** Starts the puts of {@code writer}, beside lanes that {@linkplain #read read}. */
  static PagesUnderWrites start(List<Lanes.Lane> readers, Driver writer, RandomRows rows) {
    return new PagesUnderWrites(Lanes.start(readers), Publisher.startAtRandom(writer, rows));
  }

  /** Reads a page at a random position. */
  static CompletableFuture<?> read(Driver driver, RandomRows rows) {
    int first = rows.number(rows.keys() - PAGE_ROWS);
    return driver
        .scan(RandomRows.key(first), RandomRows.key(first + PAGE_ROWS))
        .thenAccept(found -> {
          if (found != PAGE_ROWS) {
            throw new SystemFailure("a page had %d rows, not %d".formatted(found, PAGE_ROWS));
          }
        });
  }

  @Override
  public Interval take() {
    return readers.take();
  }

  @Override
  public Map<String, Long> failures() {
    Map<String, Long> all = new TreeMap<>(readers.failures());
    writer.failures().forEach((reason, times) -> all.merge(reason, times, Long::sum));
    return all;
  }

  @Override
  public void stop() {
    writer.stop();
    readers.stop();
  }
}
