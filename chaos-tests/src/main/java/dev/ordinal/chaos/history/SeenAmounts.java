package dev.ordinal.chaos.history;

import java.util.List;
import java.util.Map;

/** Amounts in the two dimensions that the pools of a history have. */
public record SeenAmounts(long cpu, long memory) {
  public static final String CPU = "cpu";
  public static final String MEMORY = "memory";
  static final SeenAmounts NONE = new SeenAmounts(0, 0);

  /** A dimension that is not named has 0. */
  public static SeenAmounts of(Map<String, Long> byName) {
    return new SeenAmounts(byName.getOrDefault(CPU, 0L), byName.getOrDefault(MEMORY, 0L));
  }

  static SeenAmounts sum(List<SeenAllocation> allocations) {
    return allocations.stream().map(SeenAllocation::amounts).reduce(NONE, SeenAmounts::plus);
  }

  SeenAmounts plus(SeenAmounts other) {
    return new SeenAmounts(cpu + other.cpu, memory + other.memory);
  }

  boolean covers(SeenAmounts other) {
    return cpu >= other.cpu && memory >= other.memory;
  }
}
