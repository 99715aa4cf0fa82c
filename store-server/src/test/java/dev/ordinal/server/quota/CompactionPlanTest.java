package dev.ordinal.server.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.server.quota.CompactionPlan.Contents;
import dev.ordinal.server.quota.CompactionPlan.Step;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A full store rewrites its live data whenever that can gain something, and only then. */
class CompactionPlanTest {
  private static final List<Event> EVENTS = List.of(Event.values());
  private final CompactionPlan plan = new CompactionPlan();

  @Test
  void aStoreWithRoomLeavesCompactionsToRocksDb() {
    assertThat(polls(false, 9, 0)).containsOnly(Step.NOTHING);
    assertThat(polls(false, 9, 9)).containsOnly(Step.NOTHING);
  }

  @Test
  void aStoreThatStartsOrBecomesFullCompactsOnce() {
    assertThat(polls(true, 9, 9)).containsOnlyOnce(Step.COMPACT);
    assertThat(polls(false, 20, 9)).containsOnly(Step.NOTHING);
    assertThat(polls(true, 20, 9)).containsOnlyOnce(Step.COMPACT);
  }

  @Test
  void aFloorThatAHoldStoppedDoesNotUseUpTheCompaction() {
    assertThat(polls(true, 9, 5)).containsOnlyOnce(Step.COMPACT);
    assertThat(polls(true, 9, 9)).containsOnlyOnce(Step.COMPACT);
  }

  @Test
  void commitsAloneCauseNoCompactionDuringThePause() {
    assertThat(polls(true, 0, 0)).containsOnlyOnce(Step.COMPACT);
    for (long order = 1; order < 100; order++) {
      assertThat(plan.next(true, new Contents(order, 0), false)).isNotEqualTo(Step.COMPACT);
    }
  }

  @Test
  void afterAnyOrderOfEventsAStoreThatFitsHasRoom() {
    for (long seed = 1; seed <= 1_000; seed++) {
      Model store = new Model(seed);
      for (int i = 0; i < 5; i++) {
        store.live();
        store.settle();
        assertThat(store.isFull()).as("seed %d", seed).isEqualTo(store.needed() >= Model.QUOTA);
      }
    }
  }

  private List<Step> polls(boolean isFull, long order, long collected) {
    return Stream.generate(() -> plan.next(isFull, new Contents(order, collected), false))
        .limit(10)
        .toList();
  }

  private enum Event {
    PUT,
    DELETE,
    HOLD,
    RELEASE,
    FLOOR,
    COLLECT,
    RESTART,
    RESTORE
  }

  /** A replica on which a compaction frees only what was garbage when it began. */
  private static final class Model {
    static final int QUOTA = 100;
    private static final int COMPACTION_POLLS_MAX = 8;

    private final Random random;
    private final TreeMap<Long, Integer> deletedAt = new TreeMap<>();
    private CompactionPlan plan = new CompactionPlan();
    private @Nullable Contents compacted;
    private long order;
    private long hold = Long.MAX_VALUE;
    private long floor;
    private long collected;
    private int live;
    private int used;
    private int freeing;
    private int pollsLeft;

    Model(long seed) {
      random = new Random(seed);
    }

    int needed() {
      return live
          + deletedAt.tailMap(collected, false).values().stream().mapToInt(size -> size).sum();
    }

    boolean isFull() {
      return used >= QUOTA;
    }

    void live() {
      for (int i = random.nextInt(20); i > 0; i--) {
        apply(EVENTS.get(random.nextInt(EVENTS.size())));
        poll(random.nextInt(4));
      }
    }

    void settle() {
      collected = floor;
      poll(2 * (CompactionPlan.PAUSE_POLLS + CompactionPlan.PAUSE_FACTOR * COMPACTION_POLLS_MAX));
    }

    private void apply(Event event) {
      switch (event) {
        case PUT -> put(random.nextInt(QUOTA));
        case DELETE -> delete(random.nextInt(live + 1));
        case HOLD -> hold = random.nextLong(floor, order + 1);
        case RELEASE -> hold = Long.MAX_VALUE;
        case FLOOR -> floor = Math.min(order, hold);
        case COLLECT -> collected = random.nextLong(collected, floor + 1);
        case RESTART -> restart();
        case RESTORE -> restore();
      }
    }

    private void put(int size) {
      if (!isFull()) {
        order++;
        live += size;
        used += size;
      }
    }

    /** The delete of a restored value copies it into the past. */
    private void delete(int size) {
      deletedAt.put(++order, size);
      live -= size;
      used += random.nextBoolean() ? size : 0;
    }

    private void restart() {
      plan = new CompactionPlan();
      compacted = null;
      pollsLeft = 0;
    }

    private void restore() {
      restart();
      floor = ++order;
      collected = floor;
      hold = Long.MAX_VALUE;
      used = live + random.nextInt(live + 1);
    }

    private void poll(int times) {
      Contents contents = new Contents(order, collected);
      for (int i = 0; i < times; i++) {
        if (pollsLeft > 0 && --pollsLeft == 0) {
          used -= freeing;
        }
        boolean wasAnnounced = plan.isAnnounced();
        if (plan.next(isFull(), contents, pollsLeft > 0) == Step.COMPACT) {
          assertThat(wasAnnounced).isTrue();
          assertThat(pollsLeft).isZero();
          assertThat(contents).isNotEqualTo(compacted);
          compacted = contents;
          freeing = used - needed();
          pollsLeft = 1 + random.nextInt(COMPACTION_POLLS_MAX);
        }
      }
    }
  }
}
