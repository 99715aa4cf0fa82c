package dev.ordinal.chaos.container;

import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.testcontainers.containers.Network;

/**
 * What all machines of a cluster share. Peers find each other by name, so that one can move;
 * clients come from this machine, which knows no names of containers, by address.
 *
 * @param folder of this machine: disks, where they are mounted, and what replicas say
 * @param bridge the engine's network
 * @param subnet its first three numbers
 * @param serverOptions what replicas are told beside who they are
 * @param nodes how many there were at the start
 */
record Topology(
    Path folder,
    Network bridge,
    String subnet,
    List<String> serverOptions,
    int nodes,
    PacketNetwork network) {
  static final String DATA = "data";
  private static final int PEERS = 7101;
  static final int CLIENTS = 7001;

  /** Where a server answers them unless told otherwise. */
  static final int METRICS = CLIENTS + 200;

  private static final String ANYWHERE = "0.0.0.0:";

  /** The address of a node is this much more than its number, and even more after it has moved. */
  private static final int FIRST = 10;

  private static final int MOVED = 100;

  static String name(int node) {
    return "node-" + node;
  }

  /** Where the disk of {@code node} is mounted. */
  Path disk(int node) {
    return folder.resolve(name(node));
  }

  /**
   * Where containers leave what they say. No disk is mounted below it: they would all hold it, and
   * it could not be mounted anew.
   */
  Path said() {
    return folder.resolve("said");
  }

  LoopDisk newDisk(int node) {
    return LoopDisk.create(folder.resolve("disk-%d.img".formatted(node)), disk(node));
  }

  String ip(int node) {
    return "%s.%d".formatted(subnet, FIRST + node);
  }

  /** The other address that {@code node} may have. */
  String otherIp(int node) {
    return "%s.%d".formatted(subnet, MOVED + node);
  }

  /** This machine, as containers see it. */
  String gateway() {
    return subnet + ".1";
  }

  static String clientDoor(String ip) {
    return "%s:%d".formatted(ip, CLIENTS);
  }

  private NodeAddress address(int node, String ip) {
    return new NodeAddress(new HostPort(name(node), PEERS), HostPort.parse(clientDoor(ip)));
  }

  void formatFounder(int node, UUID cluster) {
    Map<Integer, NodeAddress> members = new TreeMap<>();
    IntStream.rangeClosed(1, nodes).forEach(one -> members.put(one, address(one, ip(one))));
    Formatting.founder(
        disk(node).resolve(DATA), cluster, node, new Members(members), Profile.SMALL);
  }

  void formatNewcomer(int node, String cluster) {
    Formatting.newcomer(
        disk(node).resolve(DATA), UUID.fromString(cluster), null, node, Profile.SMALL);
  }

  /** The verb {@code server} for {@code node} at {@code ip}, for a disk that may fail. */
  List<String> server(int node, String ip, String directory) {
    String others =
        IntStream.rangeClosed(1, nodes)
            .filter(other -> other != node)
            .mapToObj(other -> name(other) + ":" + PEERS)
            .collect(Collectors.joining(","));
    Stream<String> words =
        Stream.of(
            "faulty",
            "server",
            "--dir",
            directory,
            "--node",
            Integer.toString(node),
            "--address",
            address(node, ip).toString(),
            "--listen-peers",
            ANYWHERE + PEERS,
            "--listen-clients",
            ANYWHERE + CLIENTS,
            "--join",
            others);
    return Stream.concat(words, serverOptions.stream()).toList();
  }
}
