package dev.ordinal.chaos.history;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a client was told about a transaction. */
public sealed interface Told {
  /**
   * It took effect at {@code order}.
   *
   * @param ways in which each member of its gang was done, from 0, or {@link #NOT_DONE}; without a
   *     gang there is one, done in the only way
   * @param placements for each row that it has allocated for, the pool of each demand
   */
  record Committed(long order, List<Integer> ways, Map<String, List<String>> placements)
      implements Told {
    public static final int NOT_DONE = -1;

    public Committed {
      ways = List.copyOf(ways);
      placements = Collections.unmodifiableMap(new TreeMap<>(placements));
    }

    /** Without allocations. */
    public Committed(long order, List<Integer> ways) {
      this(order, ways, Collections.emptyMap());
    }

    /** Without a gang. */
    public Committed(long order) {
      this(order, List.of(0));
    }
  }

  /** It did not fit into the state at {@code order}, and never takes effect. */
  record Refused(long order) implements Told {}

  /** Nobody looked whether it fits; it never takes effect. */
  record Dropped() implements Told {}

  /** It may have taken effect, or may still. */
  record Unknown() implements Told {}
}
