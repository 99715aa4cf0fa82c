package dev.ordinal.chaos.history;

import java.util.List;
import java.util.Map;

/** Amounts in the two dimensions that the pools of a history have. */
public record SeenAmounts(long cpu, long memory) {
  public static final String CPU = "cpu";
  public static final String MEMORY = "memory";
  public static final SeenAmounts NONE = new SeenAmounts(0, 0);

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

  SeenAmounts minus(SeenAmounts other) {
    return new SeenAmounts(cpu - other.cpu, memory - other.memory);
  }

  SeenAmounts max(SeenAmounts other) {
    return new SeenAmounts(Math.max(cpu, other.cpu), Math.max(memory, other.memory));
  }

  SeenAmounts min(SeenAmounts other) {
    return new SeenAmounts(Math.min(cpu, other.cpu), Math.min(memory, other.memory));
  }

  SeenAmounts with(String dimension, long amount) {
    return dimension.equals(CPU) ? new SeenAmounts(amount, memory) : new SeenAmounts(cpu, amount);
  }

  /** These amounts, in only the dimensions that {@code other} has. */
  SeenAmounts inDimensionsOf(SeenAmounts other) {
    return new SeenAmounts(other.cpu == 0 ? 0 : cpu, other.memory == 0 ? 0 : memory);
  }

  boolean covers(SeenAmounts other) {
    return cpu >= other.cpu && memory >= other.memory;
  }
}
