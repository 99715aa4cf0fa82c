package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.RecordOrigin;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Readers see exactly the state at the order ID they name, whatever is written meanwhile. */
class ConcurrentReadsTest {
  private static final int KEYS = 40;
  private static final int SLOTS = 1_500;

  /** So far the floor, and the horizon, lie behind. */
  private static final int RETAINED = 100;

  private static final RetentionPolicy POLICY = new RetentionPolicy(RETAINED, 0, 0);

  /** Holds about half of the keys, so that they come and go. */
  private static final StateMemory LITTLE =
      new StateMemory(8 << 20, 2 << 20, 4_096, 2_000, 12 << 20);

  @TempDir Path parent;

  /** At level 0.3 readers follow references, while values are moved and records are dropped. */
  @ParameterizedTest
  @EnumSource(names = {"V0_2", "V0_3"})
  @Timeout(120)
  void readersSeeTheStateAtTheOrderTheyName(FeatureLevel level) throws Exception {
    Path dir = parent.resolve("state");
    RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    try (RocksStateStore store = RocksStateStore.open(dir, RandomSlots.OWNER, LITTLE);
        ExecutorService threads = Executors.newFixedThreadPool(4)) {
      List<Future<?>> readers = new ArrayList<>();
      for (int seed = 0; seed < 3; seed++) {
        Random random = new Random(seed);
        readers.add(threads.submit(() -> readUntilTheEnd(store, random)));
      }
      readers.add(threads.submit(() -> collectUntilTheEnd(store)));
      try {
        for (long slot = 1; slot <= SLOTS; slot++) {
          store.write(slot(store.head(), slot, level));
          if (slot % RETAINED == 0) {
            long _ = store.flush(); // so that there are files to drop, however fast this is
            boolean _ = store.loadIndex();
          }
        }
        for (Future<?> reader : readers) {
          reader.get();
        }
      } finally {
        // They would wait for ever for what a failed writer does not write.
        threads.shutdownNow();
      }
      collect(store);
      assertThat(store.collectedThrough()).isPositive();
    }
  }

  /**
   * Order ID n is in slot n, and writes key n modulo the number of keys, each third time nothing.
   */
  private static Changes slot(Head head, long slot, FeatureLevel level) {
    Key key = key(slot % KEYS);
    Version before = expected(slot % KEYS, slot - 1);
    Effect effect = new Effect(key, state(slot), before == null ? 0 : before.order());
    RecordOrigin origin = new RecordOrigin(slot, 0, 0, 0);
    return new Changes(
        new Head(
            head.history(),
            new Head.SlotTip(slot, Digest.START, Digest.START),
            new Head.OrderTip(slot, 0, Digest.START, 0),
            new Horizon(Math.max(0, slot - RETAINED), head.horizon().limits()),
            head.clock(),
            0,
            0,
            head.retention().under(POLICY).movedTo(slot - RETAINED, slot),
            new StoreSettings(level, StoreSettings.AUTOMATIC_QUOTA),
            head.times()),
        List.of(new JournalRecord(slot, origin, List.of(), List.of(effect), Digest.START, 0)),
        List.of(),
        List.of(),
        Map.of());
  }

  private static KeyState state(long slot) {
    return slot / KEYS % 3 == 2
        ? KeyState.DELETED
        : new KeyState.Stored(Value.of(("value-" + slot).repeat(10)));
  }

  private static Key key(long number) {
    return Key.of("key-%02d".formatted(number));
  }

  private static void readUntilTheEnd(RocksStateStore store, Random random) {
    long order = 0;
    while (order < SLOTS && !Thread.currentThread().isInterrupted()) {
      order = store.head().order().order();
      long number = random.nextInt(KEYS);
      long past = Math.max(0, order - random.nextInt(RETAINED));
      try {
        Version newest = store.get(key(number), order);
        Version old = store.get(key(number), past);
        if (store.collectedThrough() <= past) {
          assertThat(newest).isEqualTo(expected(number, order));
          assertThat(old).isEqualTo(expected(number, past));
        }
        if (random.nextInt(20) == 0) {
          scan(store, past);
        }
      } catch (NotRetained e) {
        assertThat(store.collectedThrough()).isGreaterThan(past);
      }
    }
  }

  private static void scan(RocksStateStore store, long past) {
    PageLimit everything = new PageLimit(KEYS, 1 << 20);
    List<Row> rows = store.scan(KeyRange.EVERYTHING, past, everything).rows();
    if (store.collectedThrough() > past) {
      return;
    }
    assertThat(rows)
        .hasSize((int) LongStream.range(0, KEYS).filter(n -> expected(n, past) != null).count());
    for (Row row : rows) {
      long found = Long.parseLong(row.key().toString().substring("key-".length()));
      assertThat(row.version()).isEqualTo(expected(found, past));
    }
  }

  /** Removes what is below the floor as soon as it is. */
  private static void collectUntilTheEnd(RocksStateStore store) {
    while (store.head().order().order() < SLOTS && !Thread.currentThread().isInterrupted()) {
      collect(store);
    }
  }

  private static void collect(RocksStateStore store) {
    store.save();
    Head head = store.head();
    boolean _ = store.collect(Math.min(head.retention().floor(), head.horizon().order()));
  }

  private static @Nullable Version expected(long number, long order) {
    long last = order - Math.floorMod(order - number, KEYS);
    return last <= 0 || !state(last).exists() ? null : new Version(last, state(last));
  }
}
