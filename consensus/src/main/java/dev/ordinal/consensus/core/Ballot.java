package dev.ordinal.consensus.core;

/**
 * A Paxos ballot, the equivalent of a Raft term. Ballots are ordered by configuration, round and
 * node, so no two nodes share one (Lamport, "Paxos Made Simple", §2.2).
 */
public record Ballot(long configuration, long round, int node) implements Comparable<Ballot> {
  /** Below every ballot that a node can lead. */
  public static final Ballot NONE = new Ballot(0, 0, 0);

  @Override
  public int compareTo(Ballot other) {
    if (configuration != other.configuration) {
      return Long.compare(configuration, other.configuration);
    }
    return round != other.round
        ? Long.compare(round, other.round)
        : Integer.compare(node, other.node);
  }

  @Override
  public String toString() {
    return configuration + "." + round + "." + node;
  }
}
