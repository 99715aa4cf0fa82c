package dev.ordinal.server.peer;

import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.Known;
import dev.ordinal.server.net.NodeAddress;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who a replica is to its peers. Messages are exchanged only within one history of one cluster;
 * whether a peer is a member there is for consensus.
 *
 * @param cluster chosen at random when the cluster was formatted
 * @param history the line of order IDs that the cluster is in
 * @param node this replica's number
 * @param disk what it remembers its votes with
 * @param address where it is found
 * @param required the feature level that a peer must support
 */
public record PeerIdentity(
    UUID cluster,
    UUID history,
    int node,
    Disk disk,
    NodeAddress address,
    Supplier<FeatureLevel> required) {
  /** The version of the peer protocol at the lowest feature level. Each level adds one. */
  private static final int VERSION_FIRST = 8;

  private static final int VERSION = version(FeatureLevel.NEWEST);

  /** Stands for whoever listens at an address. */
  static final int ANYBODY = 0;

  /**
   * The disk of a node.
   *
   * @param incarnation drawn when it was formatted
   * @param starts the last ones that it remembers, the present one at the end
   * @param profile what its state was formatted with: verdicts depend on it
   */
  public record Disk(UUID incarnation, List<Start> starts, String profile) {
    public Disk {
      starts = List.copyOf(starts);
    }

    Incarnation asConfigured() {
      return new Incarnation(
          incarnation.getMostSignificantBits(), incarnation.getLeastSignificantBits());
    }
  }

  /** The identity in a store at the lowest feature level. */
  public PeerIdentity(UUID cluster, UUID history, int node, Disk disk, NodeAddress address) {
    this(cluster, history, node, disk, address, () -> FeatureLevel.V0_1);
  }

  private int versionLow() {
    return version(required.get());
  }

  private static int version(FeatureLevel level) {
    return VERSION_FIRST + level.number();
  }

  /** The highest of this program's feature levels that the sender of {@code hello} supports. */
  public static FeatureLevel supported(Hello hello) {
    return FeatureLevel.of(
        Math.clamp(hello.getVersionHigh(), VERSION_FIRST, VERSION) - VERSION_FIRST);
  }

  /** The disk of the sender of {@code hello}. */
  static Incarnation disk(Hello hello) {
    return new Incarnation(hello.getIncarnationHigh(), hello.getIncarnationLow());
  }

  /** The present start of the disk of the sender of {@code hello}. */
  static Start start(Hello hello) {
    return new Start(hello.getBoot(), hello.getProcess());
  }

  /** Those before it that the disk remembers. */
  static List<Start> earlier(Hello hello) {
    return hello.getEarlierList().stream()
        .map(one -> new Start(one.getBoot(), one.getProcess()))
        .toList();
  }

  /** To {@code to}, or to {@link #ANYBODY}. */
  Hello hello(int to, Lane lane) {
    return hello(to, lane.wire());
  }

  /** For whole states, which travel on a connection of their own. */
  public Hello bulkHello(int to) {
    return hello(to, Hello.Lane.BULK);
  }

  private Hello hello(int to, Hello.Lane lane) {
    Incarnation incarnation = disk.asConfigured();
    Start now = disk.starts().getLast();
    Hello.Builder hello = Hello.newBuilder();
    for (Start earlier : disk.starts().subList(0, disk.starts().size() - 1)) {
      hello.addEarlierBuilder().setBoot(earlier.boot()).setProcess(earlier.process());
    }
    return hello
        .setVersionLow(versionLow())
        .setVersionHigh(VERSION)
        .setCluster(cluster.toString())
        .setHistory(history.toString())
        .setNode(node)
        .setTo(to)
        .setLane(lane)
        .setIncarnationHigh(incarnation.high())
        .setIncarnationLow(incarnation.low())
        .setBoot(now.boot())
        .setProcess(now.process())
        .setProfile(disk.profile())
        .setAddress(address.toString())
        .build();
  }

  /** The answer to a hello of {@code to}, with what is {@code known} of the members. */
  Hello answer(int to, List<Known> known) {
    return hello(to, Lane.CONTROL).toBuilder().addAllKnown(known).build();
  }

  /** Why nothing can be talked about with the sender of {@code hello}; null if all is well. */
  public @Nullable String refusalOf(Hello hello) {
    FeatureLevel level = required.get();
    if (hello.getVersionHigh() >= VERSION_FIRST && !supported(hello).isAtLeast(level)) {
      return "runs version %s, but the store is at feature level %s: start a newer version on it"
          .formatted(supported(hello).version(), level.version());
    }
    if (hello.getVersionLow() > VERSION || hello.getVersionHigh() < versionLow()) {
      return "speaks peer protocol %d to %d, node %d speaks %d to %d"
          .formatted(hello.getVersionLow(), hello.getVersionHigh(), node, versionLow(), VERSION);
    }
    if (!hello.getCluster().equals(cluster.toString())) {
      return "belongs to cluster %s, node %d to cluster %s"
          .formatted(Refusal.quoted(hello.getCluster()), node, cluster);
    }
    if (!hello.getHistory().equals(history.toString())) {
      return "is in history %s, node %d in history %s"
          .formatted(Refusal.quoted(hello.getHistory()), node, history);
    }
    if (!hello.getProfile().equals(disk.profile())) {
      return "was formatted with profile %s, node %d with profile %s: format it like the others"
          .formatted(Refusal.quoted(hello.getProfile()), node, disk.profile());
    }
    if (hello.getTo() != node && hello.getTo() != ANYBODY) {
      return "looks for node %d, this is node %d: check the members' addresses"
          .formatted(hello.getTo(), node);
    }
    return null;
  }
}
