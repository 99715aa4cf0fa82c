package dev.ordinal.cli;

import dev.ordinal.cli.extension.InstalledConsole;
import dev.ordinal.common.Printable;
import dev.ordinal.local.ConsoleOptions;
import dev.ordinal.local.FormattedPorts;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.LocalConsole;
import dev.ordinal.local.LocalTls;
import dev.ordinal.local.Ports;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.local.Supervisor;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal up}: a local cluster that stays up until it is interrupted. */
@Command(
    name = "up",
    description =
        "Runs a store on this machine until interrupted, and restarts replicas that exit.")
public final class UpVerb extends Verb {
  private static final String CERTIFICATES = "certs";
  private static final int PORT = 7411;
  private static final int ETCD_PORT = 2379;
  private static final int ETCD_OFFSET = 300;

  @Within(min = 1, max = 7)
  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "1 to 7 (default: ${DEFAULT-VALUE}).")
  private int replicas = 3;

  @Within(min = 1, max = LocalCluster.Layout.FIRST_PORT_MAX)
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The first replica's port for clients, the others follow (default:"
              + " ${DEFAULT-VALUE}). Peers use the ports 100 above, metrics those 200 above.")
  private int port = PORT;

  @Within(min = 0, max = 65_535)
  @Option(
      names = "--etcd-port",
      paramLabel = "PORT",
      description =
          "The first replica's port for etcd's API, the others follow; 0 turns it off. By default"
              + " 2379, or 300 above another --port, if those ports are free.")
  private @Nullable Integer etcdPort;

  @Mixin private ConsoleOptions consoleOptions = new ConsoleOptions();

  @Option(names = "--tls", description = "Encrypt everything, with certificates in DIR/certs.")
  private boolean tls;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The data folder, which later runs reuse (default: ${DEFAULT-VALUE}).")
  private Path data = Path.of(".ordinal/up");

  @Override
  public Integer call() throws IOException, InterruptedException {
    consoleOptions.check();
    LocalCluster.Layout layout = layout();
    requireMatchingReplicas();
    FormattedPorts.require(data, "--port", port);
    layout.requireUnused();
    Files.createDirectories(data);
    Launcher plain = Launcher.ofThisProgram();
    Launcher launcher = tls ? LocalTls.switchOn(plain, data.resolve(CERTIFICATES)) : plain;
    LocalCluster cluster = LocalCluster.start(launcher, layout, false);
    Supervisor supervisor = new Supervisor(System.err::println);
    cluster.replicas().forEach(supervisor::watch);
    list(cluster);
    listEtcd(cluster.etcdEndpoints());
    Optional<LocalConsole> console =
        consoleOptions.port().map(chosen -> InstalledConsole.local(cluster.addresses(), chosen));
    console.ifPresent(started -> System.out.printf("console %s%n", started.url()));
    String steps = firstSteps(cluster.addresses(), tls ? data.resolve(CERTIFICATES) : null);
    return serve(
        "%s%nend with Ctrl-C; the data stays in %s".formatted(steps, Printable.of(data.toString())),
        () -> {
          supervisor.close();
          console.ifPresent(LocalConsole::close);
          cluster.close();
          // A signal is the normal way to stop, so the exit code is 0.
          Runtime.getRuntime().halt(ExitCode.OK.code());
        });
  }

  private LocalCluster.Layout layout() {
    LocalCluster.Layout layout = LocalCluster.Layout.from(data.toAbsolutePath(), port, replicas);
    if (etcdPort == null) {
      return layout.withEtcdIfFree(port == PORT ? ETCD_PORT : port + ETCD_OFFSET);
    }
    return etcdPort == 0 ? layout : layout.withEtcd(Ports.from(etcdPort, replicas));
  }

  private void listEtcd(List<String> endpoints) {
    String scheme = tls ? "https://" : "http://";
    if (!endpoints.isEmpty()) {
      System.out.printf("etcd    %s%s%n", scheme, String.join("," + scheme, endpoints));
    } else if (etcdPort == null) {
      System.out.println("etcd    off: its ports are in use; --etcd-port chooses others");
    }
  }

  /** A folder from an earlier run or a restore may hold another number of replicas. */
  private void requireMatchingReplicas() {
    long found =
        IntStream.iterate(1, node -> node + 1)
            .takeWhile(node -> Files.exists(data.resolve("node-" + node)))
            .count();
    if (found > 0 && found < replicas && !Files.exists(data.resolve("node-" + replicas))) {
      throw new IllegalArgumentException(
          "%s has no node-%d; give --replicas %d, or another folder with --data"
              .formatted(data, found + 1, found));
    }
    if (replicas <= found / 2) {
      throw new IllegalArgumentException(
          "%s holds %d replicas, and %d of them cannot elect a leader; give --replicas %d"
              .formatted(data, found, replicas, found));
    }
  }

  private void list(LocalCluster cluster) {
    for (ReplicaProcess replica : cluster.replicas()) {
      System.out.printf(
          "node %d  %s  metrics %s://%s/metrics  pid %d  log %s%n",
          replica.node(),
          cluster.addresses().get(replica.node() - 1),
          tls ? "https" : "http",
          cluster.metricsAddress(replica.node()),
          replica.pid(),
          Printable.of(replica.output().toString()));
    }
  }

  /**
   * The commands to try next. Addresses other than the default must be exported first.
   *
   * @param certificates the folder with the clients' certificates; null without TLS
   */
  static String firstSteps(List<String> addresses, @Nullable Path certificates) {
    List<String> usual = List.of(StoreOptions.OF_UP.split(","));
    List<String> lines = new ArrayList<>(List.of("", "ready; try:"));
    if (Collections.disjoint(usual, addresses)) {
      lines.add("  export %s=%s".formatted(StoreOptions.VARIABLE, String.join(",", addresses)));
    }
    if (certificates != null) {
      lines.add("  " + LocalTls.forPrograms(certificates));
    }
    lines.add("  ./ordinal put hello world");
    lines.add("  ./ordinal status");
    return String.join(System.lineSeparator(), lines);
  }
}
