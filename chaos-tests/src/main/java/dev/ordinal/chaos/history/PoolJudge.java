package dev.ordinal.chaos.history;

import dev.ordinal.chaos.history.Anomaly.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the use of each pool is the sum of its allocations, and within its capacity unless a
 * client asked to overcommit or reserve it (I30). It looks at every state of the journal, and at
 * every read that has all pools and their rows. {@link JournalJudge} checks how a state came about,
 * and so that no ordinary allocation was admitted beyond capacity.
 */
public final class PoolJudge {
  /** Of all pools, and of all rows that allocate. */
  public static final String POOLS = "pool/";

  public static final Range KEYS = Range.under(POOLS);

  /** Keys tell the kind of an allocation, so that a client of any release can record it. */
  public static final String NODES = POOLS + "node/";

  public static final String NAMES = POOLS + "name/";
  public static final String WAITING = POOLS + "waiting/";

  private PoolJudge() {}

  /** One anomaly for each wrong pool in each state. */
  public static List<Anomaly> judge(History history) {
    List<Anomaly> anomalies = new ArrayList<>();
    Set<String> exempt =
        history.commits().stream()
            .flatMap(commit -> overcommitted(commit.transaction().changes()))
            .collect(Collectors.toSet());
    HistoryReplay replay = new HistoryReplay();
    for (JournalEntry entry : changes(history)) {
      replay.apply(entry);
      check(replay.rows(List.of(KEYS)), "the journal at " + entry.order(), exempt, anomalies);
    }
    for (SeenOperation.Read read : wholeReads(history)) {
      check(read.rows(), "a read at " + read.reading().order(), exempt, anomalies);
    }
    return anomalies;
  }

  /** The pools whose use may exceed their capacity after {@code changes}. Gangs force nothing. */
  private static Stream<String> overcommitted(List<SeenChange> changes) {
    return changes.stream()
        .flatMap(change ->
            change instanceof SeenChange.SetCapacity set
                ? Stream.of(set.key())
                : change.demands().stream()
                    .filter(demand -> demand.kind() != SeenDemand.Kind.ORDINARY)
                    .flatMap(demand -> demand.pools().stream()));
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

  private static void check(
      List<SeenRow> rows, String where, Set<String> exempt, List<Anomaly> anomalies) {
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
      // The placer's pools have reservations. PlacerJudge holds its tasks to the capacity.
      boolean mayOvercommit = exempt.contains(key) || key.startsWith(PlacerJudge.KEYS);
      Kind kind = anomaly(pools.get(key), held, mayOvercommit);
      if (kind != null) {
        anomalies.add(
            new Anomaly(
                kind,
                "in %s, %s is %s, but rows hold %s".formatted(where, key, pools.get(key), held)));
      }
    });
  }

  private static @Nullable Kind anomaly(
      SeenContent.@Nullable Pool pool, List<SeenAllocation> held, boolean mayOvercommit) {
    SeenAmounts sum = SeenAmounts.sum(held);
    if (pool == null
        || (!mayOvercommit && !pool.capacity().covers(sum))
        || !pool.used().covers(sum)
        || pool.allocations() < held.size()) {
      return Kind.ALLOCATED_TWICE;
    }
    return pool.used().equals(sum) && pool.allocations() == held.size() ? null : Kind.LEAKED;
  }
}
