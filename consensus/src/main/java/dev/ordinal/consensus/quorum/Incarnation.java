package dev.ordinal.consensus.quorum;

/**
 * The 128-bit ID of a node's disk, assigned when it is formatted. Votes belong to a disk: a node
 * that lost its disk returns with its old node ID, a new incarnation and no promises.
 */
public record Incarnation(long high, long low) {
  @Override
  public String toString() {
    return "%016x%016x".formatted(high, low);
  }
}
