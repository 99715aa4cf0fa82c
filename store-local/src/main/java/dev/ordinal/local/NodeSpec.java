package dev.ordinal.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the loopback ports of one replica.
 *
 * @param data the parent of its data directory
 * @param listening what the server binds to
 * @param found the ports that others connect to: the same, unless there is a proxy
 * @param origin the address that it dials from, as the proxy wants it; null: there is no proxy
 * @param etcdPort where it serves etcd's API; 0: nowhere
 */
record NodeSpec(
    int node,
    Path data,
    Endpoints listening,
    int metricsPort,
    Endpoints found,
    @Nullable String origin,
    int etcdPort) {
  /** The ports for other replicas and for clients. */
  record Endpoints(int peers, int clients) {
    /** As the verbs take it. */
    String address() {
      return loopback(peers) + "/" + loopback(clients);
    }
  }

  static NodeSpec of(
      int node, Path data, Endpoints endpoints, int metricsPort, @Nullable ReplicaProxy proxy) {
    if (proxy == null) {
      return new NodeSpec(node, data, endpoints, metricsPort, endpoints, null, 0);
    }
    Endpoints found =
        new Endpoints(proxy.before(node, endpoints.peers), proxy.before(node, endpoints.clients));
    return new NodeSpec(node, data, endpoints, metricsPort, found, proxy.origin(node), 0);
  }

  static String loopback(int port) {
    return "127.0.0.1:" + port;
  }

  /** The same with its directory elsewhere. */
  NodeSpec in(Path elsewhere) {
    return new NodeSpec(node, elsewhere, listening, metricsPort, found, origin, etcdPort);
  }

  /** The same, but listening where nobody looks for it. */
  NodeSpec onFreePorts() {
    List<Integer> ports = Ports.free(3);
    Endpoints free = new Endpoints(ports.get(0), ports.get(1));
    return new NodeSpec(node, data, free, ports.get(2), found, origin, 0);
  }

  NodeSpec withEtcd(int port) {
    return new NodeSpec(node, data, listening, metricsPort, found, origin, port);
  }

  Path directory() {
    return data.resolve("node-" + node);
  }

  Path output() {
    return data.resolve("node-" + node + ".log");
  }

  /** Its identity, as options of {@code format} and {@code server}. */
  List<String> identity() {
    return List.of("--dir", directory().toString(), "--node", Integer.toString(node));
  }

  /** The verb {@code server} with all that it must know of this node. */
  List<String> server() {
    List<String> arguments = new ArrayList<>(List.of("server"));
    arguments.addAll(identity());
    // That port would answer callers without the administrator's certificate.
    String metrics = LocalTls.administrator().isPresent() ? "off" : loopback(metricsPort);
    arguments.addAll(List.of("--listen-metrics", metrics));
    if (etcdPort != 0) {
      arguments.addAll(List.of("--listen-etcd", loopback(etcdPort)));
    }
    if (origin != null) {
      arguments.addAll(List.of("--listen-peers", loopback(listening.peers)));
      arguments.addAll(List.of("--listen-clients", loopback(listening.clients)));
      arguments.addAll(List.of("--dial-from", origin));
    }
    return arguments;
  }
}
