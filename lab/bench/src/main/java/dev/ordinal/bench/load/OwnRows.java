package dev.ordinal.bench.load;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A lane of transactions on rows that nobody else writes: each checks some as the lane knows them,
 * and writes the next ones. So all checks are real, and none fails.
 */
final class OwnRows implements Lanes.Lane {
  private static final int READS = 5;
  private static final int WRITES = 5;
  private static final int ROWS_MAX = 150;

  private final Driver driver;
  private final RandomRows random;
  private final List<Driver.Known> rows;
  private int next;

  private OwnRows(Driver driver, RandomRows random, List<Driver.Known> rows) {
    this.driver = driver;
    this.random = random;
    this.rows = rows;
  }

  /** The lane {@code lane} of {@code lanes}; reads its rows. */
  static OwnRows read(Driver driver, RandomRows random, int lane, int lanes) {
    int own = Math.min(ROWS_MAX, random.keys() / lanes);
    List<CompletableFuture<Driver.Known>> reads = new ArrayList<>();
    for (int row = 0; row < own; row++) {
      reads.add(driver.read(RandomRows.key(lane + row * lanes)));
    }
    return new OwnRows(
        driver, random, new ArrayList<>(reads.stream().map(CompletableFuture::join).toList()));
  }

  @Override
  public CompletableFuture<?> next() {
    List<Driver.Known> checked = new ArrayList<>(READS);
    for (int i = 0; i < READS; i++) {
      checked.add(rows.get((next + i) % rows.size()));
    }
    int written = next + READS;
    Map<Key, Value> writes = LinkedHashMap.newLinkedHashMap(WRITES);
    for (int i = 0; i < WRITES; i++) {
      writes.put(rows.get((written + i) % rows.size()).key(), random.value());
    }
    next = written;
    return driver
        .transact(checked, writes)
        .thenAccept(known -> {
          for (int i = 0; i < WRITES; i++) {
            rows.set((written + i) % rows.size(), known.get(i));
          }
        });
  }
}
