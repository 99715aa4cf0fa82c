package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A restored state takes writes, deletes, holds, floors and restarts in a random order. One
 * compaction then leaves little more than its data and its retained past.
 */
@Tag("journal")
class ReclaimedSpaceIT {
  private static final List<Event> EVENTS = List.of(Event.values());
  private static final long QUOTA_BYTES = 16 << 20;
  private static final int GROUP_BYTES = 2 << 20;
  private static final int GROUPS = 4;

  @TempDir private Path dir;
  private RocksStateStore store;
  private Journal journal;
  private final Random random = new Random(2);
  private final List<Integer> live = new ArrayList<>();
  private final List<Long> deletedAt = new ArrayList<>();
  private int groups;

  private enum Event {
    PUT,
    DELETE,
    SMALL_WRITE,
    HOLD,
    RELEASE,
    FLOOR,
    RESTART,
    COMPACT
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, 8);
  }

  @AfterEach
  void close() {
    journal.close();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCompactionLeavesTheDataAndTheRetainedPast(long seed) {
    random.setSeed(seed);
    List<Event> events = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      Event event = EVENTS.get(random.nextInt(EVENTS.size()));
      events.add(event);
      apply(event);
      if (event == Event.COMPACT) {
        assertReclaimed(events);
      }
    }
    List.of(Event.RELEASE, Event.FLOOR, Event.COMPACT).forEach(this::apply);
    assertReclaimed(events);
  }

  @Test
  void aHoldAfterALargeDeleteDoesNotKeepItsValues() {
    List<Event> events =
        List.of(Event.DELETE, Event.HOLD, Event.DELETE, Event.FLOOR, Event.COMPACT);
    events.forEach(this::apply);
    assertReclaimed(events);
  }

  private void assertReclaimed(List<Event> events) {
    long kept = live.size() + deletedAt.stream().filter(order -> order > floor()).count();
    await()
        .untilAsserted(() -> {
          journal.flush(); // as a full store does
          assertThat(store.size().fileBytes())
              .as("after %s", events)
              .isLessThan(kept * GROUP_BYTES + GROUP_BYTES / 2);
        });
    for (int group : live) {
      assertThat(store.get(Key.of(group + "/000"), last())).isNotNull();
    }
  }

  private void apply(Event event) {
    switch (event) {
      case PUT -> put();
      case DELETE -> delete();
      case SMALL_WRITE -> Commands.apply(journal, Commands.put("small", "1"));
      case HOLD -> retain(new RetentionChange.PlaceHold("hold", last(), 0));
      case RELEASE -> retain(new RetentionChange.ReleaseHold("hold"));
      case FLOOR -> retain(new RetentionChange.MoveFloor(last()));
      case RESTART -> {
        journal.flush();
        journal.close();
        open();
      }
      case COMPACT -> {
        store.compact();
        await().until(() -> !store.isCompacting());
      }
    }
    store.collect(floor());
  }

  @BeforeEach
  void restore() {
    try (StateLoader loader = new StateLoader(dir.resolve("state"))) {
      for (int i = 0; i < GROUPS; i++) {
        newGroup()
            .forEach((key, value) ->
                loader.addRows(List.of(new Row(key, new Version(1, new KeyState.Stored(value))))));
      }
      loader.endRows();
      loader.seal(RandomSlots.CLUSTER, Beginnings.at(1, RandomSlots.INITIAL), List.of());
    }
    open();
    Commands.apply(
        journal, new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3)));
    journal.flush();
  }

  private void open() {
    store = RocksStateStore.open(dir.resolve("state"), RandomSlots.OWNER, StateMemory.SMALL);
    store.limitGenerations(QUOTA_BYTES);
    journal = Journal.openWithoutThreads(store);
  }

  /** Its values do not compress. They have a size for tables, or one for blob files. */
  private Map<Key, Value> newGroup() {
    int valueBytes = groups % 2 == 0 ? 8 << 10 : 256 << 10;
    Map<Key, Value> rows = new TreeMap<>();
    for (int i = 0; i < GROUP_BYTES / valueBytes; i++) {
      byte[] value = new byte[valueBytes];
      random.nextBytes(value);
      rows.put(Key.of(groups + "/00" + i), Value.wrap(value));
    }
    live.add(groups++);
    return rows;
  }

  private void put() {
    newGroup()
        .forEach((key, value) ->
            Commands.apply(journal, Commands.submit(new Operation.Put(key, value, true))));
  }

  private void delete() {
    if (!live.isEmpty()) {
      KeyRange group =
          KeyRange.under(Key.of(live.remove(/* index */ random.nextInt(live.size())) + "/"));
      Commands.apply(journal, Commands.submit(new Operation.DeleteRange(group, true)));
      deletedAt.add(last());
    }
  }

  private void retain(RetentionChange change) {
    Commands.apply(journal, new Command.Retain(change));
  }

  private long last() {
    return journal.head().order().order();
  }

  private long floor() {
    return journal.head().retention().floor();
  }
}
