package dev.ordinal.bench.load;

import dev.ordinal.bench.system.Driver;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * A lane of transactions on rows that nobody else writes: each checks the rows that the last one
 * wrote, and writes the next ones. So all checks are real, and none fails.
 */
final class OwnRows implements Lanes.Lane {
  /** Checked by a transaction, and also written. */
  private static final int ROWS = 5;

  private static final int FEW_ROWS_MAX = 150;

  /** A prime above any lane's number of rows, so that a walk in such steps visits them all. */
  private static final long SCATTERING_STEP = 15_485_863;

  private final Driver driver;
  private final RandomRows random;
  private final LongFunction<Key> walk;
  private List<Driver.Known> known;
  private long next = ROWS;

  private OwnRows(Driver driver, RandomRows random, LongFunction<Key> walk) {
    this.driver = driver;
    this.random = random;
    this.walk = walk;
    List<CompletableFuture<Driver.Known>> reads =
        LongStream.range(0, ROWS).mapToObj(walk).map(driver::read).toList();
    this.known = reads.stream().map(CompletableFuture::join).toList();
  }

  /** The lane {@code lane} of {@code lanes}, which goes round at most 150 rows. */
  static OwnRows few(Driver driver, RandomRows random, int lane, int lanes) {
    int own = Math.min(FEW_ROWS_MAX, random.keys() / lanes);
    return new OwnRows(driver, random, step -> RandomRows.key(lane + (int) (step % own) * lanes));
  }

  /** The lane {@code lane} of {@code lanes}, which jumps through its share of all rows. */
  static OwnRows scattered(Driver driver, RandomRows random, int lane, int lanes) {
    int own = random.keys() / lanes;
    int start = random.number(own);
    return new OwnRows(
        driver,
        random,
        step -> RandomRows.key(lane + (int) ((start + step * SCATTERING_STEP) % own) * lanes));
  }

  @Override
  public CompletableFuture<?> next() {
    Map<Key, Value> writes = LinkedHashMap.newLinkedHashMap(ROWS);
    for (int i = 0; i < ROWS; i++) {
      writes.put(walk.apply(next++), random.value());
    }
    return driver.transact(known, writes).thenAccept(written -> known = written);
  }
}
