package dev.ordinal.bench.zookeeper;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.process.NodeTarget;
import dev.ordinal.bench.process.ReplicaProcesses;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.PeerDelay;
import dev.ordinal.bench.system.RunningSystem;
import dev.ordinal.bench.system.SystemSetup;
import dev.ordinal.bench.system.TestedSystem;
import dev.ordinal.local.LocalCluster;
import java.io.BufferedReader;
import java.io.File;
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
import org.apache.zookeeper.server.persistence.Util;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.slf4j.LoggerFactory;

/**
 * ZooKeeper with its defaults and a heap that suits its data, from the class path of this program.
 */
public final class ZooKeeperSystem implements TestedSystem {
  private static final Map<BenchRow, String> OMITTED =
      Map.of(
          BenchRow.PAGES, "it has no ranges",
          BenchRow.DELIVERIES, "its watchers may miss a value",
          BenchRow.LONG_LIVED, "one answer cannot list that many children");

  /** What ZooKeeper's own script gives a server. */
  private static final long HEAP_MIB_MIN = 1_000;

  /** A generous estimate of the heap that a node takes beside its value. */
  private static final int NODE_BYTES = 512;

  /** The heap is so many times the data, so that garbage collection does not limit the rate. */
  private static final int HEAP_FACTOR = 3;

  private static final int SNAPSHOTS_KEPT = 2;

  private static final int STATUS_MILLIS_MAX = 2_000;

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public Set<BenchRow> workloads() {
    Set<BenchRow> rows = BenchRow.common();
    rows.removeAll(OMITTED.keySet());
    return rows;
  }

  @Override
  public String whyNot(BenchRow row) {
    return OMITTED.getOrDefault(row, TestedSystem.super.whyNot(row));
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    // Its client tells of each connection.
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
      logback.getLogger("org.apache.zookeeper").setLevel(Level.ERROR);
    }
    ReplicaProcesses processes = new ReplicaProcesses(name(), setup.replicas());
    Running running = new Running(processes, new NodeTarget(setup.replicas()));
    try {
      for (int node = 1; node <= setup.replicas(); node++) {
        processes.start(command(processes, node, setup), Map.of("ORDINAL_LOG_LEVEL", "WARN"));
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

  private static List<String> command(ReplicaProcesses processes, int node, SystemSetup setup) {
    Path folder = processes.folder(node);
    Path configuration = folder.resolve("zoo.cfg");
    try {
      Files.writeString(folder.resolve("myid"), Integer.toString(node));
      Files.write(configuration, configuration(processes.ports(), node, folder, setup.delay()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + configuration, e);
    }
    return List.of(
        ProcessHandle.current().info().command().orElse("java"),
        "-Xmx%dm".formatted(heapMib(setup)),
        "-cp",
        System.getProperty("java.class.path"),
        QuorumPeerMain.class.getName(),
        configuration.toString());
  }

  private static long heapMib(SystemSetup setup) {
    long data = (long) setup.keys() * (setup.valueBytes() + NODE_BYTES);
    return Math.max(HEAP_MIB_MIN, (HEAP_FACTOR * data) >> 20);
  }

  static List<String> configuration(
      LocalCluster.Layout ports, int node, Path folder, PeerDelay delay) {
    List<String> lines = new ArrayList<>();
    lines.add("dataDir=" + folder);
    lines.add("clientPortAddress=127.0.0.1");
    lines.add("clientPort=" + ports.clientPorts().get(node - 1));
    lines.add("tickTime=2000");
    lines.add("initLimit=10");
    lines.add("syncLimit=5");
    lines.add("maxClientCnxns=0");
    lines.add("globalOutstandingLimit=10000");
    lines.add("admin.enableServer=false");
    int replicas = ports.peerPorts().size();
    for (int each = 1; replicas > 1 && each <= replicas; each++) {
      int peer = ports.peerPorts().get(each - 1);
      lines.add(
          "server.%d=127.0.0.1:%d:%d"
              .formatted(
                  each,
                  each == node ? peer : delay.before(peer),
                  ports.metricsPorts().get(each - 1)));
    }
    return lines;
  }

  /** Replicas that answer. */
  private record Running(ReplicaProcesses processes, NodeTarget choice) implements RunningSystem {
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
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      return new ZooKeeperPlacements(connect(row), trace.nodes().size());
    }

    @Override
    public ZooKeeperDriver connect(BenchRow workload) {
      return new ZooKeeperDriver(address(choice.next(workload, this::leader)));
    }

    /** ZooKeeper writes all its data every few seconds, and purges at most once an hour. */
    @Override
    public void deleteObsoleteFiles() {
      for (int node = 1; node <= nodes(); node++) {
        File[] files = processes.folder(node).resolve("version-2").toFile().listFiles();
        Util.sortDataDir(files, "snapshot", false).stream()
            .filter(file -> Util.isSnapshotFileName(file.getName()))
            .skip(SNAPSHOTS_KEPT)
            .forEach(File::delete);
      }
    }

    @Override
    public void close() {
      processes.close();
    }
  }
}
