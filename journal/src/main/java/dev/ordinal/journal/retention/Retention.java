package dev.ordinal.journal.retention;

import java.util.ArrayList;
import java.util.List;

/**
 * How much history is retained. It is replicated state, which only decided commands change (I20).
 *
 * <p>Invariants, checked here: the floor never falls, and no hold lies below it, so that the floor
 * never passes a hold.
 *
 * @param floor the oldest order ID at which a client can read or resume a subscription. etcd calls
 *     it the compaction revision
 * @param policy what moves the floor
 * @param holds ascending by name, each name once
 */
public record Retention(long floor, RetentionPolicy policy, List<Hold> holds) {
  /** The most holds. All of them are stored in the head, which every save writes. */
  public static final int HOLDS_MAX = 32;

  public Retention {
    holds = List.copyOf(holds);
    for (int i = 0; i < holds.size(); i++) {
      Hold hold = holds.get(i);
      if (hold.order() < floor) {
        throw new IllegalStateException(
            "the floor %d is above the hold %s at %d".formatted(floor, hold.name(), hold.order()));
      }
      if (i > 0 && holds.get(i - 1).name().compareTo(hold.name()) >= 0) {
        throw new IllegalStateException("holds out of order: " + holds);
      }
    }
  }

  /** Everything is retained, until {@code policy} says otherwise. */
  public static Retention initial(RetentionPolicy policy) {
    return new Retention(0, policy, List.of());
  }

  /** Without the holds that have ended when the clock stands at {@code clockMillis}. */
  public Retention at(long clockMillis) {
    List<Hold> live = holds.stream().filter(hold -> hold.untilMillis() > clockMillis).toList();
    return live.size() == holds.size() ? this : new Retention(floor, policy, live);
  }

  /** The highest floor that holds and {@code lastOrder} allow. */
  public long floorMax(long lastOrder) {
    long highest = lastOrder;
    for (Hold hold : holds) {
      highest = Math.min(highest, hold.order());
    }
    return highest;
  }

  public Retention under(RetentionPolicy next) {
    return new Retention(floor, next, holds);
  }

  /** With the floor at {@code wanted}, or as near to it as is allowed; it never falls. */
  public Retention movedTo(long wanted, long lastOrder) {
    return new Retention(Math.max(floor, Math.min(wanted, floorMax(lastOrder))), policy, holds);
  }

  /**
   * The last order ID that a replica may garbage collect. It never exceeds the floor, which reads
   * rely on, or the horizon, from which a restart rebuilds the conflict index. It stays at {@code
   * pin} for a slow subscriber, unless that is below {@code overdue}.
   *
   * @param pin the cursor of this replica's slowest subscriber
   * @param overdue the floor of some time ago
   */
  public long dispensable(long horizon, long pin, long overdue) {
    return Math.min(horizon, Math.min(floor, Math.max(pin, overdue)));
  }

  /** Whether there is space for a hold of this name. */
  public boolean hasRoomFor(String name) {
    return holds.size() < HOLDS_MAX || holds.stream().anyMatch(hold -> hold.name().equals(name));
  }

  /** Adds {@code hold}, or replaces the one of the same name. It must not be below the floor. */
  public Retention holding(Hold hold) {
    List<Hold> next = new ArrayList<>(released(hold.name()).holds);
    int place = 0;
    while (place < next.size() && next.get(place).name().compareTo(hold.name()) < 0) {
      place++;
    }
    next.add(place, hold);
    return new Retention(floor, policy, next);
  }

  /** Without the hold of this name. */
  public Retention released(String name) {
    return new Retention(
        floor, policy, holds.stream().filter(hold -> !hold.name().equals(name)).toList());
  }
}
