package dev.ordinal.chaos;

import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.Ports;
import dev.ordinal.server.files.Folders;
import dev.ordinal.testbed.ChildProcesses;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Members have host names, and a follower restarts at another IP address, as a pod does. */
@Tag("chaos")
@Tag("long")
@Tag("heavy")
class MovedReplicaIT {
  private static final List<Integer> NODES = List.of(1, 2, 3);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** By default, the JVM keeps the address of a name for 30 s. */
  private static final Duration SOONER_THAN_THE_CACHE = Duration.ofSeconds(15);

  private final List<Integer> ports = Ports.free(2 * NODES.size());
  private final Map<Integer, String> peerHosts = new HashMap<>();
  private final Map<Integer, Process> replicas = new HashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  /** The second move follows a fresh lookup, so an old one cannot expire by chance. */
  @Test
  void theLeaderFindsAFollowerAtItsNewAddress() throws Exception {
    NODES.forEach(node -> publish(node, "127.0.0.1"));
    format();
    try (ChildProcesses processes = new ChildProcesses(folder);
        OrdinalClient client =
            OrdinalClient.builder(NODES.stream().map(this::address).toList())
                .commitTimeout(PATIENCE)
                .build()) {
      for (int node : NODES) {
        start(processes, node);
      }
      int follower = Servers.awaitLeader(client) % NODES.size() + 1;
      Servers.awaitOrder(client, address(follower), commit(client));
      for (String host : List.of("127.0.0.2", "127.0.0.3")) {
        Objects.requireNonNull(replicas.get(follower)).destroyForcibly().waitFor();
        OrderId missed = commit(client);
        publish(follower, host);
        start(processes, follower);

        awaiting(PATIENCE).until(() -> client.admin().status(address(follower)).node() == follower);
        awaiting(SOONER_THAN_THE_CACHE)
            .until(() -> !client.admin().status(address(follower)).current().isBefore(missed));
      }
    }
  }

  private static ConditionFactory awaiting(Duration limit) {
    return await().atMost(limit).ignoreException(OrdinalException.class);
  }

  private static OrderId commit(OrdinalClient client) {
    Transaction put = Transaction.blind().put(Key.of("k"), Value.of("v")).build();
    return client.commit(put).orThrow().order();
  }

  private void publish(int moved, String host) {
    peerHosts.put(moved, host);
    Folders.replace(
        folder.resolve("hosts"),
        each("\n", node -> "%s n%d.test".formatted(peerHosts.getOrDefault(node, host), node)));
  }

  private void format() throws IOException, InterruptedException {
    String cluster = "--cluster=" + UUID.randomUUID();
    String members =
        each(
            ",",
            node -> "%1$d=n%1$d.test:%2$d/%3$s".formatted(node, peerPort(node), address(node)));
    for (int node : NODES) {
      Program.run(0, verb("format", node, cluster, "--members=" + members));
    }
  }

  private void start(ChildProcesses processes, int node) throws IOException {
    String peers = "--listen-peers=%s:%d".formatted(peerHosts.get(node), peerPort(node));
    replicas.put(
        node, processes.start("node-" + node, verb("server", node, peers, "--listen-metrics=off")));
  }

  private ProcessBuilder verb(String verb, int node, String... options) {
    String dir = "--dir=" + folder.resolve("node-" + node);
    ProcessBuilder process =
        new ProcessBuilder(
            Ordinal.launcher("-Djdk.net.hosts.file=" + folder.resolve("hosts"))
                .command(List.of(verb, dir, "--node=" + node, "--profile=small")));
    process.command().addAll(List.of(options));
    return process;
  }

  private static String each(String separator, IntFunction<String> text) {
    return NODES.stream().map(text::apply).collect(Collectors.joining(separator));
  }

  private int peerPort(int node) {
    return ports.get(node - 1);
  }

  private String address(int node) {
    return "127.0.0.1:" + ports.get(NODES.size() + node - 1);
  }
}
