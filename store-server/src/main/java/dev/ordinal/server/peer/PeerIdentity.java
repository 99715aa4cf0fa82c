package dev.ordinal.server.peer;

import dev.ordinal.consensus.disk.Boot;
import dev.ordinal.consensus.quorum.Incarnation;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.Known;
import dev.ordinal.proto.peer.v1.Start;
import dev.ordinal.server.net.NodeAddress;
import io.grpc.Metadata;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The identity that a replica presents in the peer handshake. Peers talk only within one history of
 * one cluster. Consensus decides whether a peer is a member.
 *
 * @param cluster chosen at random when the cluster was formatted
 * @param history changes with each unsafe recovery
 * @param node this replica's ID
 * @param disk the disk that holds its votes
 * @param address its advertised address
 * @param required the feature level that a peer must support
 * @param etcdUrl where it serves etcd's API; empty if it does not
 */
public record PeerIdentity(
    UUID cluster,
    UUID history,
    int node,
    Disk disk,
    NodeAddress address,
    Supplier<FeatureLevel> required,
    String etcdUrl) {
  /** The version of the peer protocol at the lowest feature level. Each level adds one. */
  private static final int VERSION_FIRST = 8;

  private static final int VERSION = version(FeatureLevel.NEWEST);

  /** In the refusal of a member of the same cluster: the history of the node that refuses. */
  private static final Metadata.Key<String> HISTORY =
      Metadata.Key.of("ordinal-history", Metadata.ASCII_STRING_MARSHALLER);

  /** The recipient of a hello to a seed address, whose node ID is not known yet. */
  static final int ANYBODY = 0;

  /**
   * The disk of a node.
   *
   * @param incarnation a random ID, chosen when it was formatted
   * @param starts its recent boots, the current one last
   * @param profile the profile of its state; outcomes depend on it
   */
  public record Disk(UUID incarnation, List<Boot> starts, String profile) {
    public Disk {
      starts = List.copyOf(starts);
    }

    Incarnation asConfigured() {
      return new Incarnation(
          incarnation.getMostSignificantBits(), incarnation.getLeastSignificantBits());
    }
  }

  /** The identity of a replica that accepts every supported version. */
  public PeerIdentity(UUID cluster, UUID history, int node, Disk disk, NodeAddress address) {
    this(cluster, history, node, disk, address, () -> FeatureLevel.OLDEST_SERVED, "");
  }

  private int versionLow() {
    return version(required.get());
  }

  private static int version(FeatureLevel level) {
    return VERSION_FIRST + level.number();
  }

  /** The highest of this program's feature levels that the sender of {@code hello} supports. */
  static FeatureLevel supported(Hello hello) {
    return FeatureLevel.of(
        Math.clamp(hello.getVersionHigh(), version(FeatureLevel.OLDEST_SERVED), VERSION)
            - VERSION_FIRST);
  }

  /** The disk of the sender of {@code hello}. */
  static Incarnation disk(Hello hello) {
    return new Incarnation(hello.getIncarnationHigh(), hello.getIncarnationLow());
  }

  /** The current boot of the sender of {@code hello}. */
  static Boot start(Hello hello) {
    long found = hello.hasFoundGroup() ? hello.getFoundGroup() : Boot.UNKNOWN;
    return new Boot(hello.getBoot(), hello.getProcess(), found);
  }

  /** The recent boots of the sender of {@code hello}, the current one last. */
  static List<Boot> boots(Hello hello) {
    Stream<Boot> earlier = hello.getEarlierList().stream().map(PeerIdentity::decode);
    return Stream.concat(earlier, Stream.of(start(hello))).toList();
  }

  private static Boot decode(Start start) {
    long found = start.hasFoundGroup() ? start.getFoundGroup() : Boot.UNKNOWN;
    return new Boot(start.getBoot(), start.getProcess(), found);
  }

  private static Start.Builder encode(Boot boot) {
    Start.Builder start = Start.newBuilder().setBoot(boot.boot()).setProcess(boot.process());
    return boot.foundGroup() == Boot.UNKNOWN ? start : start.setFoundGroup(boot.foundGroup());
  }

  /** To {@code to}, or to {@link #ANYBODY}. */
  Hello hello(int to, Lane lane) {
    return hello(to, lane.wire());
  }

  /** The hello for a snapshot transfer or for forwarding, which use their own connections. */
  public Hello bulkHello(int to) {
    return hello(to, Hello.Lane.BULK);
  }

  private Hello hello(int to, Hello.Lane lane) {
    Incarnation incarnation = disk.asConfigured();
    Boot now = disk.starts().getLast();
    Hello.Builder hello = Hello.newBuilder();
    for (Boot earlier : disk.starts().subList(0, disk.starts().size() - 1)) {
      hello.addEarlier(encode(earlier));
    }
    if (now.foundGroup() != Boot.UNKNOWN) {
      hello.setFoundGroup(now.foundGroup());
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
        .setEtcdUrl(etcdUrl)
        .build();
  }

  /** The answer to a hello of {@code to}, with what is {@code known} of the members. */
  Hello answer(int to, List<Known> known) {
    return hello(to, Lane.CONTROL).toBuilder().addAllKnown(known).build();
  }

  /** The trailers for a refusal of {@code hello}. They let a replaced member find out. */
  Metadata trailersFor(Hello hello) {
    Metadata trailers = new Metadata();
    if (hello.getCluster().equals(cluster.toString())) {
      trailers.put(HISTORY, history.toString());
    }
    return trailers;
  }

  /** The history that a peer has named in {@code trailers}. */
  static Optional<UUID> historyIn(Metadata trailers) {
    try {
      return Optional.ofNullable(trailers.get(HISTORY)).map(UUID::fromString);
    } catch (IllegalArgumentException noHistory) {
      return Optional.empty();
    }
  }

  /** Why the sender of {@code hello} is incompatible with this node; null if it is compatible. */
  public @Nullable String refusalOf(Hello hello) {
    if (hello.getVersionHigh() < version(FeatureLevel.OLDEST_SERVED)) {
      return ("runs a version older than %1$s: stop all replicas and upgrade them together, or"
              + " upgrade all of them to %1$s first")
          .formatted(FeatureLevel.OLDEST_SERVED.version());
    }
    FeatureLevel level = required.get();
    if (!supported(hello).isAtLeast(level)) {
      return "runs version %s, but the store is at feature level %s: start a newer version on it"
          .formatted(supported(hello).version(), level.version());
    }
    if (hello.getVersionLow() > VERSION) {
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
