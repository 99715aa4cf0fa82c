package dev.ordinal.chaos.cluster;

import java.util.List;

/**
 * The replicas of one store, 1 to N. Closing stops them and everything started for them. A replica
 * whose process ends by itself is restarted, if that can help.
 */
public interface ChaosCluster extends AutoCloseable {
  List<Machine> machines();

  /** Throws {@link IllegalArgumentException} if there is no such node. */
  default Machine machine(int node) {
    List<Machine> machines = machines();
    if (node < 1 || node > machines.size()) {
      throw new IllegalArgumentException(
          "node must be 1 to %d, was %d".formatted(machines.size(), node));
    }
    return machines.get(node - 1);
  }

  /**
   * Starts another machine, with the next number, that waits to become a member.
   *
   * @param cluster the identity of the store, as a list of its members says it
   */
  Machine join(String cluster);

  Network network();

  /** The addresses for clients, in order of nodes; they lead through {@link #network()}. */
  List<String> addresses();

  /** The addresses of etcd's API; empty if it is off. They do not lead through the network. */
  default List<String> etcdEndpoints() {
    return List.of();
  }

  @Override
  void close();
}
