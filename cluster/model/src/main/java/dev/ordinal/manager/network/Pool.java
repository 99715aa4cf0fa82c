package dev.ordinal.manager.network;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Hands out numbers, such as subnets and addresses. No number has two holders. A new holder gets a
 * number that was never used, or else the one that has been free for the longest time.
 *
 * @param held the numbers, by holder
 * @param freed the other numbers that were ever held, the oldest first
 */
public record Pool(SortedMap<String, Integer> held, List<Freed> freed) {
  public static final Pool EMPTY = new Pool(new TreeMap<>(), List.of());

  public Pool {
    held = ImmutableSortedMap.copyOf(held);
    freed = List.copyOf(freed);
  }

  /** Numbers that were given back at or before a time. */
  public record Freed(List<Integer> numbers, Moment at) {
    public Freed {
      numbers = List.copyOf(numbers);
    }
  }

  /**
   * The numbers of a pool.
   *
   * @param rest how long a number stays free at least
   */
  public record Terms(int from, int until, Duration rest) {
    public int size() {
      return until - from;
    }
  }

  public Optional<Integer> numberOf(String holder) {
    return Optional.ofNullable(held.get(holder));
  }

  /** Returns the pool in which just these holders have numbers, as far as numbers are free. */
  public Pool heldBy(Collection<String> holders, Terms terms, Moment now) {
    SortedMap<String, Integer> next = new TreeMap<>(held);
    next.keySet().retainAll(new HashSet<>(holders));
    List<Freed> resting = new ArrayList<>(freed);
    resting.add(
        new Freed(
            List.copyOf(Maps.filterKeys(held, holder -> !next.containsKey(holder)).values()), now));
    int unused =
        terms.from() + held.size() + freed.stream().mapToInt(each -> each.numbers().size()).sum();
    Moment due = new Moment(now.millis() - terms.rest().toMillis());
    Deque<Integer> rested = new ArrayDeque<>();
    while (!resting.isEmpty() && resting.getFirst().at().millis() <= due.millis()) {
      rested.addAll(resting.removeFirst().numbers());
    }
    for (String holder : holders) {
      if (!next.containsKey(holder) && (unused < terms.until() || !rested.isEmpty())) {
        next.put(holder, unused < terms.until() ? unused++ : rested.remove());
      }
    }
    resting.addFirst(new Freed(List.copyOf(rested), due));
    resting.removeIf(each -> each.numbers().isEmpty());
    return next.equals(held) ? this : new Pool(next, resting);
  }
}
