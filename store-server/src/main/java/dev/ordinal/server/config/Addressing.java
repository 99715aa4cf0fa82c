package dev.ordinal.server.config;

import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The addresses that a server advertises, listens on and joins through.
 *
 * @param address the advertised address; null takes it from the configuration in the log
 * @param listenPeers the bind address for peers; null uses {@code address}
 * @param listenClients the same for clients
 * @param join seed addresses, for a node whose log does not name the members
 * @param dialFrom the source address of connections to peers; null lets the system choose
 */
public record Addressing(
    @Nullable NodeAddress address,
    @Nullable HostPort listenPeers,
    @Nullable HostPort listenClients,
    Metrics metrics,
    List<HostPort> join,
    @Nullable HostPort dialFrom) {
  /** The default metrics port is the client port plus this. */
  private static final int METRICS_OFFSET = 200;

  /** Where metrics are served. */
  public sealed interface Metrics {
    /** On the host of the client port. */
    record BesideClients() implements Metrics {}

    record At(HostPort address) implements Metrics {}

    record Nowhere() implements Metrics {}
  }

  /**
   * The resolved addresses that a process advertises and binds to.
   *
   * @param metrics null if metrics are off
   */
  public record Endpoints(
      NodeAddress address, HostPort peers, HostPort clients, @Nullable HostPort metrics) {}

  public Addressing {
    join = List.copyOf(join);
  }

  /** As the configuration in the log says, with metrics at {@code metrics}. */
  public static Addressing asConfigured(Metrics metrics) {
    return new Addressing(null, null, null, metrics, List.of(), null);
  }

  /**
   * Resolves the addresses. A configured address is accepted even if gRPC cannot dial it: the node
   * may be alone, or its clients may accept such names.
   *
   * @param configured this node's address in the log; null if it has none
   * @throws ConfigRefused if no address is known, or others could not dial a new one
   */
  public Endpoints endpoints(@Nullable NodeAddress configured) {
    NodeAddress announced = address == null ? configured : address;
    if (announced == null) {
      throw new ConfigRefused(
          "address is missing: this node is not in the member list of its log, so give"
              + " its advertised address with --address PEERHOST:PORT/CLIENTHOST:PORT");
    }
    if (!announced.equals(configured)) {
      requireDiallable(announced);
    }
    HostPort clients = listenClients == null ? announced.clients() : listenClients;
    return new Endpoints(
        announced,
        listenPeers == null ? announced.peers() : listenPeers,
        clients,
        switch (metrics) {
          case Metrics.BesideClients() -> beside(clients);
          case Metrics.At(HostPort there) -> there;
          case Metrics.Nowhere() -> null;
        });
  }

  private static void requireDiallable(NodeAddress announced) {
    try {
      announced.requireDiallable();
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused("address: " + e.getMessage());
    }
  }

  private static HostPort beside(HostPort clients) {
    int port = clients.port() + METRICS_OFFSET;
    try {
      return clients.withPort(port);
    } catch (IllegalArgumentException e) {
      throw new ConfigRefused(
          ("listen-metrics is missing: %d, %d above the client port, is not a valid"
                      + " port; give")
                  .formatted(port, METRICS_OFFSET)
              + " HOST:PORT, or off");
    }
  }
}
