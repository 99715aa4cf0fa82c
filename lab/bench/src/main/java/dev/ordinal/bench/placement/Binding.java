package dev.ordinal.bench.placement;

/**
 * A task on a node. Each is one row of the store. The row's name says both, so a cache needs no
 * values.
 */
public record Binding(int node, long task) {
  private static final char SEPARATOR = '-';

  /** The binding whose name follows {@code prefix} in {@code key}. */
  public static Binding parse(String prefix, String key) {
    int separator = key.indexOf(SEPARATOR, prefix.length());
    return new Binding(
        Integer.parseInt(key, prefix.length(), separator, 10),
        Long.parseLong(key, separator + 1, key.length(), 10));
  }

  public String key(String prefix) {
    return prefix + node + SEPARATOR + task;
  }
}
