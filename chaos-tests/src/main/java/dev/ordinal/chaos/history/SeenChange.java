package dev.ordinal.chaos.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One thing that a transaction does; what comes first is seen by what comes after it. */
public sealed interface SeenChange {
  /** The demands of a change that allocates. */
  default List<SeenDemand> demands() {
    return List.of();
  }

  /** Not on a counter or a pool. The key keeps its allocations. */
  record Put(String key, String text) implements SeenChange {}

  /** As {@link Put}, until {@code tenure} ends. */
  record Attach(String key, String text, SeenTenure tenure) implements SeenChange {}

  /** Deletes what exists in {@code range}. */
  record Delete(Range range) implements SeenChange {}

  /** Where nothing exists. */
  record Create(String key, SeenContent.Counter counter) implements SeenChange {}

  /** Moves a counter, within its bounds. */
  record Add(String key, long delta) implements SeenChange {}

  /**
   * As {@link Add}, until {@code lease} ends. With it goes a key that is attached to the same
   * lease, and that nobody else writes: the end of the lease tells by that key whose end it is.
   */
  record Claim(String key, long delta, long lease) implements SeenChange {}

  /**
   * A change that names pools. Its keys are in {@link PoolJudge#KEYS} or {@link PlacerJudge#KEYS}.
   */
  sealed interface OnPools extends SeenChange {
    String key();
  }

  /** A put that replaces the allocations of its key. Without a {@code tenure}, the row stays. */
  record Allocate(String key, String text, @Nullable SeenTenure tenure, List<SeenDemand> demands)
      implements OnPools {
    public Allocate {
      demands = List.copyOf(demands);
    }
  }

  /** Where nothing exists. */
  record CreatePool(String key, SeenAmounts capacity) implements OnPools {}

  /** Changes one part of an existing row, which keeps its tenure. */
  sealed interface Partial extends OnPools {}

  /** Replaces only the allocations: those from the range {@code pools}, or all if that is null. */
  record Reallocate(String key, List<SeenDemand> demands, @Nullable Range pools)
      implements Partial {
    public Reallocate(String key, List<SeenDemand> demands) {
      this(key, demands, null);
    }

    public Reallocate {
      demands = List.copyOf(demands);
    }
  }

  /** Replaces only the text. */
  record Update(String key, String text) implements Partial {}

  /** Sets one dimension, even below its use. */
  record SetCapacity(String key, String dimension, long amount) implements OnPools {}

  /** Deletes those of {@code rows} that hold a part of the pool {@code key}. */
  record DeleteHolders(String key, Range rows) implements OnPools {}

  /** Lowers no dimension below its use. */
  record ResizePool(String key, SeenAmounts capacity) implements OnPools {}

  /** Closes a pool to new allocations, or opens it. */
  record ClosePool(String key, boolean closed) implements OnPools {}

  /**
   * Several things, each in the first of its ways that fits. A transaction of a gang has nothing
   * else, and no part in lists and registers: their judges look at what is sure to happen.
   *
   * @param least with fewer of them nothing happens
   * @param members the ways of each, the best first; nothing in them ends by itself
   */
  record Gang(int least, List<List<Option>> members) implements SeenChange {
    public Gang {
      members = members.stream().map(List::copyOf).toList();
      if (least < 1 || least > members.size()) {
        throw new IllegalArgumentException(
            "least is %d, allowed are 1 to %d".formatted(least, members.size()));
      }
      members.stream().flatMap(List::stream).forEach(Gang::check);
    }

    private static void check(Option option) {
      for (SeenChange change : option.changes()) {
        if (change instanceof Attach
            || change instanceof Claim
            || change instanceof Gang
            || change instanceof Partial
            || (change instanceof Allocate row && row.tenure() != null)) {
          throw new IllegalArgumentException("not in a gang: " + change);
        }
      }
    }
  }
}
