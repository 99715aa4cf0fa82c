package dev.ordinal.chaos.history;

import dev.ordinal.chaos.history.Anomaly.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the use of each pool is the sum of its allocations, and within its capacity (I30). It
 * looks at every state of the journal, and at every read that has all pools and their rows. It does
 * not ask how a state came about: {@link JournalJudge} does that.
 */
public final class PoolJudge {
  /** Of all pools, and of all rows that allocate. */
  public static final String POOLS = "pool/";

  public static final Range KEYS = Range.under(POOLS);

  private PoolJudge() {}

  /** One anomaly for each wrong pool in each state. */
  public static List<Anomaly> judge(History history) {
    List<Anomaly> anomalies = new ArrayList<>();
    HistoryReplay replay = new HistoryReplay();
    for (JournalEntry entry : changes(history)) {
      replay.apply(entry);
      check(replay.rows(List.of(KEYS)), "the journal at " + entry.order(), anomalies);
    }
    for (SeenOperation.Read read : wholeReads(history)) {
      check(read.rows(), "a read at " + read.reading().order(), anomalies);
    }
    return anomalies;
  }

  /** How many states it looks at. */
  static long states(History history) {
    return (long) changes(history).size() + wholeReads(history).size();
  }

  private static List<JournalEntry> changes(History history) {
    return history.journal().stream()
        .filter(entry -> entry.effects().stream().anyMatch(effect -> KEYS.contains(effect.key())))
        .toList();
  }

  private static List<SeenOperation.Read> wholeReads(History history) {
    return history.reads().stream()
        .filter(read -> !history.isBy(ClientRole.POOL_WATCH, read))
        .filter(read -> read.reading().ranges().stream().anyMatch(PoolJudge::hasAllKeys))
        .filter(read -> read.rows().stream().anyMatch(row -> KEYS.contains(row.key())))
        .toList();
  }

  private static boolean hasAllKeys(Range range) {
    return range.contains(KEYS.from()) && range.until().compareTo(KEYS.until()) >= 0;
  }

  private static void check(List<SeenRow> rows, String where, List<Anomaly> anomalies) {
    Map<String, SeenContent.Pool> pools = new TreeMap<>();
    Map<String, List<SeenAllocation>> byPool = new TreeMap<>();
    for (SeenRow row : rows) {
      if (row.content() instanceof SeenContent.Pool pool) {
        pools.put(row.key(), pool);
        byPool.putIfAbsent(row.key(), new ArrayList<>());
      }
      for (SeenAllocation each : row.content().held()) {
        byPool.computeIfAbsent(each.pool(), _ -> new ArrayList<>()).add(each);
      }
    }
    byPool.forEach((key, held) -> {
      Kind kind = anomaly(pools.get(key), held);
      if (kind != null) {
        anomalies.add(
            new Anomaly(
                kind,
                "in %s, %s is %s, but rows hold %s".formatted(where, key, pools.get(key), held)));
      }
    });
  }

  private static @Nullable Kind anomaly(
      SeenContent.@Nullable Pool pool, List<SeenAllocation> held) {
    SeenAmounts sum = SeenAmounts.sum(held);
    if (pool == null
        || !pool.capacity().covers(sum)
        || !pool.used().covers(sum)
        || pool.allocations() < held.size()) {
      return Kind.ALLOCATED_TWICE;
    }
    return pool.used().equals(sum) && pool.allocations() == held.size() ? null : Kind.LEAKED;
  }
}
