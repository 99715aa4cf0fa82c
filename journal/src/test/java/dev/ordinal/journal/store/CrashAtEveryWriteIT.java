package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A store changes to format 8 or 10, collects garbage and moves values. A crash after any of its
 * writes loses no version that can still be read, and the store can go on from there.
 */
@Tag("journal")
class CrashAtEveryWriteIT {
  private static final int SLOTS = 90;
  private static final int SLOTS_BEFORE_UPGRADE = 20;
  private static final int SLOTS_AFTER_CRASH = 4;
  private static final PageLimit EVERYTHING = new PageLimit(Integer.MAX_VALUE, Long.MAX_VALUE);

  /** Without a cache, which would answer for the database, and with steps of a few rows. */
  private static final StateMemory MEMORY = new StateMemory(2 << 20, 1 << 20, 4 << 10, 0, 4 << 10);

  private final RecordingDatabase database = new RecordingDatabase();
  private final MemoryStateStore model = new MemoryStateStore(RandomSlots.INITIAL);
  private final List<Changes> slots = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"1, false", "2, false", "3, true", "4, true"})
  void noVersionIsLost(long seed, boolean hasPools) {
    RandomSlots random = new RandomSlots(seed);
    run(random, hasPools ? random::allowPools : random::raiseLevel);
    assertThat(database.writes().stream().map(rows -> rows.edits().getFirst().family()))
        .contains(StateFamily.VALUES);
    assertThat(hasWrittenPages()).isEqualTo(hasPools);

    for (int kept = 1; kept <= database.writes().size(); kept++) {
      RowStateStore store = new RowStateStore(database.afterCrash(kept), MEMORY);
      String crash = "after %d writes".formatted(kept);
      assertAnswersAsModel(store, crash);
      slots.stream()
          .skip(store.head().slot().slot())
          .limit(SLOTS_AFTER_CRASH)
          .forEach(store::write);
      store.checkpoint();
      collect(store);
      long _ = store.flush();
      assertAnswersAsModel(store, crash + " and some more slots");
    }
  }

  private boolean hasWrittenPages() {
    return database.writes().stream()
        .flatMap(rows -> rows.edits().stream())
        .filter(edit -> edit.family() == StateFamily.SUPERSEDED)
        .anyMatch(edit -> SupersededPages.runOf(edit.row(), edit.row()) >= 0);
  }

  private void run(RandomSlots random, Runnable upgrade) {
    RowStateStore.format(database, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    RowStateStore store = new RowStateStore(database, MEMORY);
    random.countWrites();
    for (int slot = 0; slot < SLOTS; slot++) {
      if (slot == SLOTS_BEFORE_UPGRADE) {
        upgrade.run();
      }
      if (slot % 15 == 14) {
        random.dropThePast();
      }
      slots.add(random.next());
      model.write(slots.getLast());
      store.write(slots.getLast());
      switch (random.below(8)) {
        case 0 -> assertThat(store.flush()).isEqualTo(slot + 1);
        case 1 -> store.save();
        case 2, 3 -> collect(store);
        default -> {
          boolean _ = store.loadIndex();
        }
      }
    }
  }

  private static void collect(StateStore store) {
    Head head = store.head();
    boolean _ = store.collect(Math.min(head.retention().floor(), head.horizon().order()));
  }

  /** The oldest snapshot needs the moved values, and the newest needs the dirty keys. */
  private void assertAnswersAsModel(StateStore store, String crash) {
    long first = store.collectedThrough();
    long last = store.head().order().order();
    for (long order : new long[] {first, (first + last) / 2, last}) {
      List<Row> expected = model.scan(KeyRange.EVERYTHING, order, EVERYTHING).rows();
      assertThat(store.scan(KeyRange.EVERYTHING, order, EVERYTHING).rows().equals(expected))
          .as("the scan at %d %s", order, crash)
          .isTrue();
      assertThat(
              expected.stream().filter(row -> !row.version().equals(store.get(row.key(), order))))
          .as("wrong at %d %s", order, crash)
          .isEmpty();
    }
  }
}
