package dev.ordinal.bench.load;

import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;

/** Creates the rows of a workload, in large transactions. */
public final class Filling {
  /** The most rows in one transaction. Every system must accept that many. */
  public static final int ROWS_MAX = 1_000;

  private static final int BYTES_MAX = 1 << 19;
  private static final int UNDER_WAY = 4;

  private Filling() {}

  /**
   * Creates those of {@code rows} that follow the first {@code present}.
   *
   * @param progress is told how many have been sent
   */
  public static void fill(
      RunningSystem system, RandomRows rows, int present, IntConsumer progress) {
    int size = Math.clamp(BYTES_MAX / rows.valueBytes(), 1, ROWS_MAX);
    Queue<CompletableFuture<?>> underWay = new ArrayDeque<>();
    try (Driver driver = system.connect(BenchRow.PUT)) {
      for (int from = present; from < rows.keys(); from += size) {
        int end = Math.min(rows.keys(), from + size);
        Map<Key, Value> some = LinkedHashMap.newLinkedHashMap(size);
        for (int key = from; key < end; key++) {
          some.put(RandomRows.key(rows.first() + key), rows.value());
        }
        underWay.add(driver.create(some));
        if (underWay.size() == UNDER_WAY) {
          underWay.remove().join();
        }
        progress.accept(end);
      }
      underWay.forEach(CompletableFuture::join);
    }
  }
}
