package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseImage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/** The store on disk answers as its twin in memory does, whatever is written, read and lost. */
class StateStoreConformanceTest {
  private static final int SEEDS = 4;
  private static final int STEPS = 200;

  @TempDir Path dir;

  /** With this seed the format rises during the run. {@link StateStoreSeedsIT} has the others. */
  List<Long> seeds() {
    return List.of(2L);
  }

  @Test
  void theStoreOnDiskAnswersAsItsTwin() {
    for (long seed : seeds()) {
      try (Twins twins = new Twins(dir.resolve("state-" + seed), seed)) {
        twins.slots.countWrites();
        twins.run(seed);
        twins.requireNoLeak();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /** Whatever the released program wrote is answered, until the floor has passed it. */
  @Test
  void aStateOfFormatFourAnswersAsItsTwin() throws RocksDBException {
    for (long seed : seeds()) {
      try (Twins twins = new Twins(dir.resolve("former-" + seed), seed)) {
        twins.beginInFormatFour();
        twins.run(seed);
        twins.requireNoLeak();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  /** Both stores, and the slots that a crash may make us write again. */
  private static final class Twins implements AutoCloseable {
    /**
     * Its checkpoints are so small that most of them write pages, and its memtables so small that
     * flushes queue up.
     */
    private static final StateMemory WITH_PAGES =
        new StateMemory(8 << 20, 2 << 20, 1 << 20, 1 << 20, 8 << 10);

    private final Path dir;
    private final RandomSlots slots;
    private final List<Changes> written = new ArrayList<>();
    private final MemoryStateStore memory = new MemoryStateStore(RandomSlots.INITIAL);
    private final StateMemory memoryBudget;
    private RocksStateStore disk;

    /** The last order ID that was written in format 4. */
    private long former;

    Twins(Path dir, long seed) {
      this.dir = dir;
      this.slots = new RandomSlots(seed);
      this.memoryBudget = seed % 2 == 0 ? StateMemory.SMALL : WITH_PAGES;
      RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
      this.disk = reopened();
    }

    private RocksStateStore reopened() {
      return RocksStateStore.open(dir, RandomSlots.OWNER, memoryBudget);
    }

    void beginInFormatFour() throws RocksDBException {
      disk.close();
      try (FormatFour former = new FormatFour(dir)) {
        for (int slot = 0; slot < STEPS / 2; slot++) {
          Changes changes = slots.next();
          written.add(changes);
          memory.write(changes);
          former.write(changes);
        }
      }
      long _ = memory.flush();
      former = memory.head().order().order();
      disk = reopened();
      compare();
      slots.countWrites();
    }

    /**
     * The format rises to 8 at once, at some time, or with the last seed never. The newest format
     * follows it.
     */
    void run(long seed) {
      long raisedAt = (seed - 1) * STEPS / (SEEDS - 1);
      for (int step = 0; step < STEPS; step++) {
        if (step == raisedAt) {
          slots.raiseLevel();
        } else if (step == raisedAt + STEPS / 5) {
          slots.allowPools();
        }
        step();
      }
    }

    private void step() {
      Changes changes = slots.next();
      written.add(changes);
      memory.write(changes);
      disk.write(changes);
      if (slots.below(4) == 0) {
        disk.save();
      }
      switch (slots.below(60)) {
        case 0 -> restart();
        case 1 -> crash();
        case 2, 3, 4 -> assertThat(disk.flush()).isEqualTo(memory.flush());
        case 5 -> crashBetweenCheckpoints();
        case 6, 7, 8, 9 -> assertThat(disk.loadIndex()).isFalse();
        default -> {}
      }
      if (slots.below(3) == 0) {
        collect();
      }
      compareKeys();
      assertThat(disk.recordsAfter(memory.collectedThrough(), 1_000))
          .isEqualTo(memory.recordsAfter(memory.collectedThrough(), 1_000));
      if (slots.below(3) == 0) {
        compare();
      }
      if (slots.below(8) == 0) {
        disk.checkpoint();
      }
    }

    /** The disk has records whose versions no checkpoint has. */
    private void crashBetweenCheckpoints() {
      disk.save();
      disk.flushSaved();
      memory.flush();
      crash();
    }

    /** The disk may keep more; the twin removes just as much. */
    private void collect() {
      Head head = memory.head();
      long through = Math.min(head.retention().floor(), head.horizon().order());
      boolean _ = disk.collect(through);
      assertThat(disk.collectedThrough()).isLessThanOrEqualTo(through);
      boolean _ = memory.collect(disk.collectedThrough());
    }

    private void restart() {
      memory.flush();
      disk.close();
      disk = reopened();
    }

    /** Loses what was not flushed, then writes it again. */
    private void crash() {
      memory.crash(0);
      disk.abandon();
      disk = reopened();
      // Creating a column family flushes, so the disk may have kept more.
      int kept = (int) disk.head().slot().slot();
      written.subList((int) memory.head().slot().slot(), kept).forEach(memory::write);
      boolean _ = memory.collect(disk.collectedThrough());
      long _ = memory.flush();
      compare();
      for (Changes again : written.subList((int) memory.head().slot().slot(), written.size())) {
        memory.write(again);
        disk.write(again);
      }
    }

    private long order() {
      return Math.min(slots.retainedOrder(), memory.head().order().order());
    }

    private void compareKeys() {
      assertThat(disk.head()).isEqualTo(memory.head());
      assertThat(disk.collectedThrough()).isEqualTo(memory.collectedThrough());
      for (int i = 0; i < 20; i++) {
        Key key = slots.key();
        long drawn = order();
        long order = Math.max(drawn, order());
        assertThat(disk.get(key, order)).isEqualTo(memory.get(key, order));
        assertThat(disk.latest(key)).isEqualTo(memory.latest(key));
        assertThat(disk.header(key)).isEqualTo(memory.header(key));
      }
    }

    private void compare() {
      compareKeys();
      long order = order();
      KeyRange range = slots.range();
      PageLimit limit = slots.limit();
      assertThat(disk.scan(range, order, limit)).isEqualTo(memory.scan(range, order, limit));
      assertThat(disk.scanKeys(range, order, limit.rowsMax()))
          .isEqualTo(memory.scanKeys(range, order, limit.rowsMax()));
      assertThat(disk.count(range, order)).isEqualTo(memory.count(range, order));
      assertThat(disk.existingIn(range, limit.rowsMax()))
          .isEqualTo(memory.existingIn(range, limit.rowsMax()));
      compareHolders(range, limit);
      assertThat(disk.recordsAfter(order, 3)).isEqualTo(memory.recordsAfter(order, 3));
      long session = 1L + slots.below(4);
      long sequence = slots.below(300);
      assertThat(disk.recordedOutcome(session, sequence))
          .isEqualTo(memory.recordedOutcome(session, sequence));
      compareLookups(); // before the lists, which save
      assertThat(disk.sessions()).isEqualTo(memory.sessions());
      assertThat(disk.leases()).isEqualTo(memory.leases());
      compareLookups();
    }

    private void compareHolders(KeyRange range, PageLimit limit) {
      memory.scan(range, Long.MAX_VALUE, limit).rows().stream()
          .flatMap(row -> row.version().state().allocations().stream())
          .limit(4)
          .forEach(held ->
              assertThat(disk.holderPage(held.pool(), range, limit))
                  .isEqualTo(memory.holderPage(held.pool(), range, limit)));
    }

    private void compareLookups() {
      for (long id = -3; id <= 4; id++) {
        assertThat(disk.lease(id)).isEqualTo(memory.lease(id));
        LeaseImage whole = memory.lease(id);
        Key cut = whole == null || whole.keys().isEmpty() ? Key.EMPTY : whole.keys().getLast();
        KeyRange below = new KeyRange(Key.EMPTY, cut);
        KeyRange above = new KeyRange(cut.successor(), null);
        for (List<KeyRange> ranges :
            List.of(
                List.of(below),
                List.of(KeyRange.of(cut)),
                List.of(below, above),
                List.of(below, KeyRange.of(cut), above))) {
          assertThat(disk.lease(id, ranges)).isEqualTo(memory.lease(id, ranges));
        }
        assertThat(disk.leaseHeader(id)).isEqualTo(memory.leaseHeader(id));
        assertThat(disk.session(id)).isEqualTo(memory.session(id));
      }
    }

    /** What does not exist has no row among the newest versions, once format 4 is forgotten. */
    private void requireNoLeak() {
      if (memory.collectedThrough() < former) {
        return;
      }
      disk.close();
      long there = rows(StateFamily.NEWEST);
      disk = reopened();
      PageLimit everything = new PageLimit(Integer.MAX_VALUE, Long.MAX_VALUE);
      assertThat(there)
          .isEqualTo(memory.scan(KeyRange.EVERYTHING, Long.MAX_VALUE, everything).rows().size());
    }

    private long rows(StateFamily family) {
      long[] count = {0};
      try (StateDatabase database = RocksDatabase.open(dir, StateMemory.SMALL)) {
        database.scan(
            family,
            new byte[0],
            null,
            (row, value) -> {
              count[0]++;
              return true;
            });
      } catch (RocksDBException e) {
        throw new AssertionError(e);
      }
      return count[0];
    }

    @Override
    public void close() {
      disk.close();
    }
  }
}
