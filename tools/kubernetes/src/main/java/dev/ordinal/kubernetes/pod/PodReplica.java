package dev.ordinal.kubernetes.pod;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.kubernetes.pod.seats.Occupant.Assignment;
import dev.ordinal.kubernetes.pod.seats.Occupant.Condition;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.Stores;
import dev.ordinal.server.data.TrustedNodes;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.wiring.InProcessReplicas;
import dev.ordinal.server.wiring.ServerSupervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The replica in this pod. Its store requires TLS, and lets only the release's pods in. */
final class PodReplica {
  private static final int CLIENT_PORT = 7001;
  private static final int PEER_PORT = 7101;

  /** The threads should not depend on the size of the node. */
  private static final int PROCESSORS = 2;

  /** The files are on the node's own disk, and a snapshot is small. */
  private static final long LOG_BYTES_MAX = 64 << 20;

  private final Path dir;
  private final String ip;
  private final TlsSettings tls;
  private final String identity;
  private @Nullable Running running;

  private record Running(ServerSupervisor supervisor, AtomicBoolean halted) {}

  PodReplica(Path dir, String ip, TlsSettings tls, String identity) {
    this.dir = dir;
    this.ip = ip;
    this.tls = tls;
    this.identity = identity;
  }

  String clientAddress() {
    return address(ip).clients().toString();
  }

  Condition condition() {
    if (running == null || running.halted().get()) {
      return Condition.FAILED;
    }
    ReplicaView view = running.supervisor().server().replica().consensus();
    boolean isSound = view.role() != ReplicaView.Role.LEARNER && view.leader() != 0;
    return isSound ? Condition.SOUND : Condition.UNSOUND;
  }

  /** Discards the data of the former replica, which must have been stopped. */
  void start(Assignment assignment) {
    format(assignment);
    // Otherwise, only a person could replace a founder that the leader has never seen.
    Folders.replace(dir.resolve(TrustedNodes.FILE), identity + "\n");
    AtomicBoolean halted = new AtomicBoolean();
    ServerSupervisor supervisor =
        ServerSupervisor.start(config(assignment), Stores.DIRECT, (_, _) -> halted.set(true));
    running = new Running(supervisor, halted);
  }

  void stop() {
    Running ending = running;
    running = null;
    if (ending != null) {
      ending.supervisor().retire();
    }
  }

  private void format(Assignment assignment) {
    try {
      if (Files.exists(dir)) {
        Folders.delete(dir);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + dir, e);
    }
    UUID cluster = UUID.fromString(assignment.epoch());
    if (!assignment.founds()) {
      Formatting.newcomer(dir, cluster, null, assignment.node(), Profile.SMALL);
      return;
    }
    Map<Integer, NodeAddress> founders = new TreeMap<>();
    assignment.addresses().forEach(each -> founders.put(founders.size() + 1, address(each)));
    Formatting.founder(dir, cluster, assignment.node(), new Members(founders), Profile.SMALL);
    new AdminNomination(identity, true).leaveIn(dir);
  }

  private ServerConfig config(Assignment assignment) {
    List<HostPort> others =
        assignment.addresses().stream()
            .filter(each -> !each.isEmpty() && !each.equals(ip))
            .map(each -> address(each).peers())
            .toList();
    ServerConfig small =
        InProcessReplicas.config(
            new ServerConfig.Node(dir, assignment.node(), null),
            new Addressing(address(ip), null, null, new Addressing.Metrics.Nowhere(), others, null),
            assignment.addresses().size());
    ServerConfig.Consensus usual = small.consensus();
    return new ServerConfig(
            small.node(),
            small.addressing(),
            new ServerConfig.Consensus(
                usual.tick(), usual.timing(), usual.queue(), LOG_BYTES_MAX, usual.rates(), null),
            small.memory(),
            small.clientLimits(),
            new ServerConfig.Tls(
                encryption(TlsCredentials.Use.CLIENT_PORT), encryption(TlsCredentials.Use.PEERS)))
        .withProcessors(PROCESSORS);
  }

  private Encryption encryption(TlsCredentials.Use use) {
    return new Encryption(new TlsCredentials(tls, use), true);
  }

  private static NodeAddress address(String host) {
    return new NodeAddress(new HostPort(host, PEER_PORT), new HostPort(host, CLIENT_PORT));
  }
}
