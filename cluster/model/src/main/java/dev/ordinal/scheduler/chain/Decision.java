package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** What became of looking for an instance. */
@Internal
public sealed interface Decision {
  /** The task goes to {@code instance}, as it was before. */
  record Placed(Instance instance) implements Decision {}

  /**
   * There is none. {@code obstacles} has the reason for each instance, by its ID; none for those
   * that a {@link Choice} declined.
   */
  record Nowhere(SortedMap<String, Obstacle> obstacles) implements Decision {
    public Nowhere {
      obstacles = Collections.unmodifiableSortedMap(new TreeMap<>(obstacles));
    }
  }
}
