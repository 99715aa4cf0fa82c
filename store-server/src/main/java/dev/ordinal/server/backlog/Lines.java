package dev.ordinal.server.backlog;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/** One level of the {@link FairQueue}: those who wait in each lane, and their virtual time. */
final class Lines<T> {
  /** Nobody pays for more than this of its past work. */
  private static final long DEBT_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private final Map<Lane, NavigableSet<T>> lines = new EnumMap<>(Lane.class);
  private final Comparator<T> order;
  private final ToLongFunction<T> served;
  private long virtualNow;

  Lines(Comparator<T> order, ToLongFunction<T> served) {
    this.order = order;
    this.served = served;
  }

  NavigableSet<T> of(Lane lane) {
    return lines.computeIfAbsent(lane, _ -> new TreeSet<>(order));
  }

  /** The lanes that have ever been used. */
  Collection<Lane> lanes() {
    return lines.keySet();
  }

  boolean isEmpty() {
    for (NavigableSet<T> line : lines.values()) {
      if (!line.isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /** Lets the virtual time follow those who are first, because {@code next} has its turn. */
  void advance(T next) {
    long earliest = served.applyAsLong(next);
    for (NavigableSet<T> line : lines.values()) {
      earliest = line.isEmpty() ? earliest : Math.min(earliest, served.applyAsLong(line.first()));
    }
    virtualNow = Math.max(virtualNow, earliest);
  }

  /** Nobody saves up time while it does not wait. */
  long withoutSavings(long servedNanos) {
    return Math.max(servedNanos, virtualNow);
  }

  long withBoundedDebt(long servedNanos) {
    return Math.min(servedNanos, virtualNow + DEBT_NANOS_MAX);
  }
}
