package dev.ordinal.bench.zookeeper;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.ordinal.bench.process.ReplicaProcesses;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Driver;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import dev.ordinal.local.LocalCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.Version;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.slf4j.LoggerFactory;

/** ZooKeeper with its defaults, from the class path of this program. */
public final class ZooKeeperSystem implements TestedSystem {
  /** What ZooKeeper's own script gives a server. */
  private static final String HEAP = "-Xmx1000m";

  private static final int STATUS_MILLIS_MAX = 2_000;

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public Set<BenchRow> workloads() {
    return BenchRow.common();
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    // Its client tells of each connection.
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
      logback.getLogger("org.apache.zookeeper").setLevel(Level.ERROR);
    }
    ReplicaProcesses processes = new ReplicaProcesses(name(), setup.replicas());
    Running running = new Running(processes);
    try {
      for (int node = 1; node <= setup.replicas(); node++) {
        processes.start(command(processes, node), Map.of("ORDINAL_LOG_LEVEL", "WARN"));
      }
      processes.awaitReady(() -> running.leader() > 0);
      try (ZooKeeperDriver driver = new ZooKeeperDriver(running.address(running.leader()))) {
        driver.createRoot();
      }
      return running;
    } catch (RuntimeException | InterruptedException | Error failed) {
      processes.close();
      throw failed;
    }
  }

  private static List<String> command(ReplicaProcesses processes, int node) {
    Path folder = processes.folder(node);
    Path configuration = folder.resolve("zoo.cfg");
    try {
      Files.writeString(folder.resolve("myid"), Integer.toString(node));
      Files.write(configuration, configuration(processes.ports(), node, folder));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + configuration, e);
    }
    return List.of(
        ProcessHandle.current().info().command().orElse("java"),
        HEAP,
        "-cp",
        System.getProperty("java.class.path"),
        QuorumPeerMain.class.getName(),
        configuration.toString());
  }

  static List<String> configuration(LocalCluster.Layout ports, int node, Path folder) {
    List<String> lines = new ArrayList<>();
    lines.add("dataDir=" + folder);
    lines.add("clientPortAddress=127.0.0.1");
    lines.add("clientPort=" + ports.clientPorts().get(node - 1));
    lines.add("tickTime=2000");
    lines.add("initLimit=10");
    lines.add("syncLimit=5");
    lines.add("maxClientCnxns=0");
    lines.add("admin.enableServer=false");
    int replicas = ports.peerPorts().size();
    for (int each = 1; replicas > 1 && each <= replicas; each++) {
      lines.add(
          "server.%d=127.0.0.1:%d:%d"
              .formatted(
                  each, ports.peerPorts().get(each - 1), ports.metricsPorts().get(each - 1)));
    }
    return lines;
  }

  /** Replicas that answer. */
  private record Running(ReplicaProcesses processes) implements RunningSystem {
    @Override
    public String version() {
      return Version.getVersion();
    }

    @Override
    public List<Long> pids() {
      return processes.pids(Math.max(1, leader()));
    }

    /** The number of the replica that leads, from 1 up; 0 if none says that it does. */
    int leader() {
      for (int node = 1; node <= nodes(); node++) {
        if (leads(node)) {
          return node;
        }
      }
      return 0;
    }

    private boolean leads(int node) {
      try (Socket socket = new Socket()) {
        socket.connect(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), processes.clientPort(node)),
            STATUS_MILLIS_MAX);
        socket.setSoTimeout(STATUS_MILLIS_MAX);
        socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
        BufferedReader answer =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        return answer
            .lines()
            .anyMatch(line -> line.equals("Mode: leader") || line.equals("Mode: standalone"));
      } catch (IOException | UncheckedIOException notYet) {
        return false;
      }
    }

    private int nodes() {
      return processes.ports().clientPorts().size();
    }

    String address(int node) {
      return "127.0.0.1:" + processes.clientPort(node);
    }

    @Override
    public Driver connect(BenchRow workload) {
      return new ZooKeeperDriver(address(processes.node(workload, this::leader)));
    }

    @Override
    public void close() {
      processes.close();
    }
  }
}
