package dev.ordinal.client.internal.read;

import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Policy;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a program has read from a snapshot or from a mirror's view, for the transactions that it
 * builds on that view. {@link Transaction#reading(ReadView)} states the rules. Thread-safe.
 */
public final class ViewReads {
  /** The most keys that a transaction may read. */
  private static final int KEYS_MAX = 4096;

  /** Each read has the round in which it was last made. A round ends with a transaction. */
  private final Map<Key, Long> keys = new LinkedHashMap<>();

  private final Map<KeyRange, Long> ranges = new LinkedHashMap<>();
  private long round;

  /** The last round of which reads were dropped, because no transaction could hold them all. */
  private long overflowed = -1;

  /** A view that may record its reads. */
  public interface Source {
    /** Returns {@code null} if it records none. */
    @Nullable ViewReads reads();
  }

  /** The keys in the read set of {@code transaction}, without ranges. */
  public static Set<Key> keysOf(Transaction transaction) {
    Set<Key> keys = new HashSet<>();
    transaction.groups().forEach(group -> group.readKeys().forEach(read -> keys.add(read.key())));
    return keys;
  }

  public synchronized void add(Key key) {
    keys.put(key, round);
    dropIfTooMany();
  }

  void addAll(Collection<Key> read) {
    read.forEach(this::add);
  }

  public synchronized void add(KeyRange range) {
    ranges.put(range, round);
    dropIfTooMany();
  }

  private void dropIfTooMany() {
    if (keys.size() > KEYS_MAX || ranges.size() > Transaction.RANGES_MAX) {
      keys.clear();
      ranges.clear();
      overflowed = round;
    }
  }

  /** Ends the present round, and returns it. */
  public synchronized long endRound() {
    return round++;
  }

  /** Returns {@code groups} with the reads that their transaction, of round {@code own}, needs. */
  public synchronized List<Group> protect(List<Group> groups, Policy policy, long own) {
    if (keys.isEmpty() && ranges.isEmpty() && overflowed < 0) {
      return groups;
    }
    Set<Key> named = new HashSet<>();
    List<Key> starts = new ArrayList<>();
    for (Group group : groups) {
      group.readKeys().forEach(read -> named.add(read.key()));
      group.readRanges().forEach(read -> starts.add(read.range().start()));
    }
    starts.addAll(named);
    long since = starts.isEmpty() ? 0 : own;
    if (overflowed >= since) {
      return requireNamedReads(groups, starts);
    }
    boolean isAtomic = policy instanceof Policy.All;
    if (!isAtomic) {
      groups.forEach(group -> named.addAll(countedWrites(group))); // Each concerns its own group.
    }
    List<Key> moreKeys = since(keys, since).stream().filter(key -> !named.contains(key)).toList();
    List<KeyRange> moreRanges =
        since(ranges, since).stream()
            .filter(range -> starts.stream().noneMatch(range::contains))
            .toList();
    int receivers = isAtomic ? Math.min(1, groups.size()) : groups.size();
    int keyCount = receivers * moreKeys.size();
    int rangeCount = receivers * moreRanges.size();
    for (Group group : groups) {
      keyCount += group.readKeys().size();
      rangeCount += group.readRanges().size();
    }
    if (keyCount > KEYS_MAX || rangeCount > Transaction.RANGES_MAX) {
      return requireNamedReads(groups, starts);
    }
    List<Group> result = new ArrayList<>(groups);
    for (int index = 0; index < receivers; index++) {
      result.set(index, with(groups.get(index), moreKeys, moreRanges));
    }
    return List.copyOf(result);
  }

  private static List<Group> requireNamedReads(List<Group> groups, List<Key> named) {
    if (named.isEmpty()) {
      throw new IllegalArgumentException(
          ("the reads of this view would give the transaction more than %d keys or %d ranges;"
                  + " name those that it depends on with read(...), or take a new view")
              .formatted(KEYS_MAX, Transaction.RANGES_MAX));
    }
    return groups;
  }

  private static <T> List<T> since(Map<T, Long> reads, long round) {
    return reads.entrySet().stream()
        .filter(read -> read.getValue() >= round)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The keys that count as read because {@code group} puts or deletes them. */
  private static List<Key> countedWrites(Group group) {
    return group.alternatives().stream()
        .flatMap(alternative -> alternative.operations().stream())
        .filter(operation -> !operation.equals(operation.asBlind()))
        .map(Operation::key)
        .toList();
  }

  private static Group with(Group group, List<Key> keys, List<KeyRange> ranges) {
    List<Group.ReadKey> readKeys = new ArrayList<>(group.readKeys());
    keys.forEach(key -> readKeys.add(new Group.ReadKey(key, null)));
    List<Group.ReadRange> readRanges = new ArrayList<>(group.readRanges());
    ranges.forEach(range -> readRanges.add(new Group.ReadRange(range, null)));
    return new Group(readKeys, readRanges, group.guards(), group.alternatives());
  }
}
