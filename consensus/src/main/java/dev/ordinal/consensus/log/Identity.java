package dev.ordinal.consensus.log;

import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.Incarnation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * The permanent identity of a data directory. Addresses are not part of it: they may change, and
 * the configuration in the log has them.
 *
 * @param clusterId generated once for the cluster
 * @param historyId generated again when a cluster is recovered without a quorum
 * @param nodeId one of {@code members}
 * @param incarnation the ID of this disk; a node that lost its disk returns with a new one
 * @param members the node IDs of the first configuration, ascending; none if the node joins later
 */
public record Identity(
    UUID clusterId, UUID historyId, int nodeId, UUID incarnation, List<Integer> members) {
  public Identity {
    members = members.stream().sorted().distinct().toList();
    if (!members.isEmpty() && !members.contains(nodeId)) {
      throw new IllegalArgumentException(
          "node " + nodeId + " is not one of the cluster's members " + members);
    }
    if (nodeId < 1 || (!members.isEmpty() && members.getFirst() < 1)) {
      throw new IllegalArgumentException(
          "node IDs start at 1, got node %d and members %s".formatted(nodeId, members));
    }
  }

  /**
   * The identity of a member of a new cluster's first configuration. These members are formatted
   * separately but must know each other's disk IDs, so the IDs are derived from cluster and node.
   */
  public static Identity founder(
      UUID clusterId, UUID historyId, int nodeId, List<Integer> members) {
    return new Identity(clusterId, historyId, nodeId, foundingDisk(clusterId, nodeId), members);
  }

  /** The identity of a node that joins or rejoins a cluster, with a new random disk ID. */
  public static Identity newcomer(UUID clusterId, UUID historyId, int nodeId) {
    return new Identity(clusterId, historyId, nodeId, UUID.randomUUID(), List.of());
  }

  /** The same disk with another history ID. */
  Identity in(UUID otherHistory) {
    return new Identity(clusterId, otherHistory, nodeId, incarnation, members);
  }

  private static UUID foundingDisk(UUID clusterId, int nodeId) {
    String name = "the first disk of node %d in cluster %s".formatted(nodeId, clusterId);
    return UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
  }

  /** The incarnation as configurations name it. */
  public Incarnation disk() {
    return disk(incarnation);
  }

  private static Incarnation disk(UUID incarnation) {
    return new Incarnation(
        incarnation.getMostSignificantBits(), incarnation.getLeastSignificantBits());
  }

  /**
   * The configuration that the log of this directory begins with: all founders vote, by majority;
   * {@link Configuration#NONE} for a newcomer.
   *
   * @param addresses where each founder is found, for the transport
   */
  public Configuration firstConfiguration(IntFunction<String> addresses) {
    if (members.isEmpty()) {
      return Configuration.NONE;
    }
    List<Configuration.Member> founders = new ArrayList<>();
    for (int node : members) {
      Incarnation founding = disk(foundingDisk(clusterId, node));
      String address = addresses.apply(node);
      founders.add(new Configuration.Member(node, Configuration.Role.VOTER, 0, founding, address));
    }
    return Configuration.ofMajorities(1, 0, founders);
  }
}
