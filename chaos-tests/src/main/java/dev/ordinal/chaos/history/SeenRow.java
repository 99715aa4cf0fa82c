package dev.ordinal.chaos.history;

/** A key that exists, and since which order ID it holds what it holds. */
public record SeenRow(String key, SeenContent content, long since) {
  /** A pool as a watch shows it, which does not tell when it has changed. */
  public static SeenRow watched(String key, SeenContent pool) {
    return new SeenRow(key, pool, 0);
  }
}
