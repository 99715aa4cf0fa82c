package dev.ordinal.console.past;

import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * When each key existed. A scan of the store reads every key that was created after its moment only
 * to skip it; this skips them in memory. Not thread-safe.
 */
final class KeyLifetimes {
  /** The creation of a key that is older than all recorded transactions. */
  private static final Long EARLIER = 0L;

  private static final long NEVER = Long.MAX_VALUE;

  /** The order ID that began each lifetime. A key that was created again has several. */
  private final NavigableMap<Lifetime, Long> creations = new TreeMap<>();

  /** The lifetimes that have ended, in the order of their deletions. */
  private final Deque<Lifetime> ended = new ArrayDeque<>();

  private record Lifetime(Key key, long deletion) implements Comparable<Lifetime> {
    @Override
    public int compareTo(Lifetime other) {
      int byKey = key.compareTo(other.key);
      return byKey != 0 ? byKey : Long.compare(deletion, other.deletion);
    }
  }

  /** Starts again, with the keys of a state and without a past. */
  void reset(Stream<Key> present) {
    creations.clear();
    ended.clear();
    present.forEach(key -> creations.put(new Lifetime(key, NEVER), EARLIER));
  }

  /** Records the transaction after all recorded ones. Its keys share the boxed order ID. */
  void append(Long order, List<Change> changes) {
    for (Change change : changes) {
      if (creates(change)) {
        creations.put(new Lifetime(change.key(), NEVER), order);
      } else if (deletes(change)) {
        Long creation = creations.remove(new Lifetime(change.key(), NEVER));
        ended.addLast(new Lifetime(change.key(), order));
        creations.put(ended.getLast(), Objects.requireNonNull(creation));
      }
    }
  }

  /** Records the transaction before all recorded ones. */
  void prepend(Long order, List<Change> changes) {
    for (Change change : changes) {
      if (creates(change)) {
        creations.put(creations.higherKey(new Lifetime(change.key(), order)), order);
      } else if (deletes(change)) {
        ended.addFirst(new Lifetime(change.key(), order));
        creations.put(ended.getFirst(), EARLIER);
      }
    }
  }

  private static boolean creates(Change change) {
    return !change.isDeletion() && change.priorOrder().equals(OrderId.NONE);
  }

  private static boolean deletes(Change change) {
    return change.isDeletion() && !change.priorOrder().equals(OrderId.NONE);
  }

  /** Drops what only the moments before {@code order} need. */
  void dropBefore(long order) {
    while (!ended.isEmpty() && ended.getFirst().deletion() <= order) {
      creations.remove(ended.removeFirst());
    }
  }

  /** The first key that existed at {@code order}. The range must have an end. */
  Optional<Key> first(KeyRange range, long order) {
    Lifetime start = new Lifetime(range.start(), 0);
    Lifetime end = new Lifetime(Objects.requireNonNull(range.end()), 0);
    for (Map.Entry<Lifetime, Long> each : creations.subMap(start, end).entrySet()) {
      if (each.getValue() <= order && order < each.getKey().deletion()) {
        return Optional.of(each.getKey().key());
      }
    }
    return Optional.empty();
  }
}
