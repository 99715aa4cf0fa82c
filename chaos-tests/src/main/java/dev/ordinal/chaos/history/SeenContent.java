package dev.ordinal.chaos.history;

import java.util.List;

/** What a key holds. */
public sealed interface SeenContent {
  /** A text that may hold parts of pools. */
  static SeenContent of(String text, List<SeenAllocation> held) {
    return held.isEmpty() ? new Text(text) : new Allocated(text, held);
  }

  /** What it holds of pools. */
  default List<SeenAllocation> held() {
    return List.of();
  }

  record Text(String text) implements SeenContent {}

  /** A text with at least one allocation. */
  record Allocated(String text, List<SeenAllocation> held) implements SeenContent {
    public Allocated {
      held = List.copyOf(held);
    }
  }

  /** A resource pool, with the use that it reports. */
  record Pool(SeenAmounts capacity, SeenAmounts used, long allocations, boolean closed)
      implements SeenContent {}

  /** Stays from {@code low} through {@code high}. */
  record Counter(long value, long low, long high) implements SeenContent {
    public boolean isWithinBounds() {
      return low <= value && value <= high;
    }
  }
}
