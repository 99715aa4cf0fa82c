package dev.ordinal.journal.store;

/** Identifies a state. It is written by formatting, and checked whenever the state is opened. */
public record StateOwner(long cluster, long history) {
  @Override
  public String toString() {
    return "cluster %016x, history %016x".formatted(cluster, history);
  }
}
