package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.local.ReplicaProxy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The store of this build, with its defaults but for its memory. */
public final class OrdinalSystem implements TestedSystem {
  public static final String NAME = "ordinal";

  /** The same store, measured through etcd's API. */
  public static final String NAME_AS_ETCD = "ordinal-etcd";

  /** The same store, with a JIT compiler that ignores the training data of the AOT cache. */
  public static final String NAME_UNTRAINED = "ordinal-untrained";

  private static final String JAVA_OPTIONS = "ORDINAL_JAVA_OPTS";
  private static final Duration RESTART_MAX = Duration.ofMinutes(3);
  private static final Duration LOOK = Duration.ofMillis(100);

  private final String name;

  public OrdinalSystem() {
    this(NAME);
  }

  private OrdinalSystem(String name) {
    this.name = name;
  }

  /** The system {@value #NAME_UNTRAINED}. */
  public static OrdinalSystem untrained() {
    return new OrdinalSystem(NAME_UNTRAINED);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Set<BenchRow> workloads() {
    return EnumSet.allOf(BenchRow.class);
  }

  @Override
  public List<Setting> settings(BenchRow row) {
    return row.callsPlacer() ? List.of(PlacerCallers.ENDS) : List.of();
  }

  @Override
  public RunningSystem start(SystemSetup setup) throws InterruptedException {
    LocalCluster cluster = startReplicas(launcher(), setup, layout -> layout);
    OrdinalClient observer =
        OrdinalClient.builder(cluster.addresses()).name("bench-observer").build();
    PlacerCallers callers =
        new PlacerCallers(
            () -> OrdinalClient.builder(cluster.addresses()).name("bench-callers").build());
    return new Running(cluster, observer, callers);
  }

  private Launcher launcher() {
    Launcher launcher = Launcher.ofThisProgram();
    if (!name.equals(NAME_UNTRAINED)) {
      return launcher;
    }
    String variable =
        "%s=%s -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining"
            .formatted(JAVA_OPTIONS, System.getenv().getOrDefault(JAVA_OPTIONS, ""));
    return new Launcher(List.of("env", variable, launcher.words().getFirst()), List.of());
  }

  /** Says whether the replicas have the AOT cache, without which they warm up more slowly. */
  public static String versionOf(LocalCluster cluster) {
    boolean hasCache =
        ProcessHandle.of(cluster.replicas().getFirst().pid())
            .flatMap(replica -> replica.info().commandLine())
            .filter(command -> command.contains("-XX:AOTCache="))
            .isPresent();
    return hasCache
        ? "of this build"
        : "of this build, WITHOUT ITS AOT CACHE: run the script learn to make it";
  }

  /** Starts replicas in a temporary folder, on the ports that {@code ports} makes of free ones. */
  public static LocalCluster startReplicas(
      Launcher launcher, SystemSetup setup, UnaryOperator<LocalCluster.Layout> ports)
      throws InterruptedException {
    List<String> options = new ArrayList<>(launcher.serverOptions());
    if (setup.memory() != null) {
      options.addAll(List.of("--memory", setup.memory()));
    }
    LocalCluster.Layout layout =
        ports.apply(LocalCluster.Layout.onFreePorts(temporaryFolder(), setup.replicas()));
    return LocalCluster.start(
        launcher.serving(options.toArray(String[]::new)),
        layout,
        true,
        new DelayedPeers(layout.peerPorts(), setup.delay()));
  }

  /** Delays the ports for peers, and leaves those for clients. */
  private record DelayedPeers(List<Integer> peerPorts, PeerDelay delay) implements ReplicaProxy {
    @Override
    public int before(int node, int port) {
      return peerPorts.contains(port) ? delay.before(port) : port;
    }

    @Override
    public String origin(int node) {
      return "127.0.0.1";
    }
  }

  /** The connection of a scheduler in {@code row}. It closes {@code client}. */
  public static PlacementStore scheduler(OrdinalClient client, BenchRow row, ClusterTrace trace) {
    if (row.placesByPools()) {
      return new PoolPlacements(client, trace);
    }
    return row.placesByReadSets()
        ? new ReadSetPlacements(client)
        : new CounterPlacements(client, trace);
  }

  /** As {@link RunningSystem#markHistory}. The replicas collect what lies below the floor. */
  public static Runnable markHistory(OrdinalClient client) {
    OrderId mark = client.snapshot().order();
    return () -> client.admin().retention().moveFloor(mark);
  }

  private static Path temporaryFolder() {
    try {
      return Files.createTempDirectory("ordinal-bench-");
    } catch (IOException e) {
      throw new UncheckedIOException("no temporary folder for the replicas", e);
    }
  }

  private record Running(LocalCluster cluster, OrdinalClient observer, PlacerCallers callers)
      implements RunningSystem {
    @Override
    public String version() {
      return versionOf(cluster);
    }

    @Override
    public List<Long> pids() {
      List<Long> pids =
          new ArrayList<>(cluster.replicas().stream().map(ReplicaProcess::pid).toList());
      int leader = observer.admin().status(cluster.addresses().getFirst()).leader();
      if (leader > 0) {
        pids.addFirst(pids.remove(leader - 1));
      }
      return pids;
    }

    @Override
    public Driver connect(BenchRow workload) {
      return new OrdinalDriver(
          OrdinalClient.builder(cluster.addresses())
              .name("bench")
              .unary(workload == BenchRow.PUT_UNARY)
              .transactAttempts(Integer.MAX_VALUE)
              .build());
    }

    @Override
    public PlacementStore connectScheduler(
        BenchRow row, ClusterTrace trace, Map<String, String> variant) {
      if (row.callsPlacer()) {
        return callers.connect(trace, variant);
      }
      return scheduler(
          OrdinalClient.builder(cluster.addresses()).name("bench-scheduler").build(), row, trace);
    }

    @Override
    public Runnable markHistory() {
      return OrdinalSystem.markHistory(observer);
    }

    @Override
    public Optional<Findings> findings() throws InterruptedException {
      long waitMillis = 0;
      for (String address : cluster.addresses()) {
        Duration wait = observer.admin().retention().status(address).collection().longestWait();
        waitMillis = Math.max(waitMillis, wait.toMillis());
      }
      return Optional.of(new Findings(waitMillis, restartSeconds()));
    }

    /** Of a follower, if there is one. */
    private double restartSeconds() throws InterruptedException {
      ReplicaStatus before = observer.admin().status(cluster.addresses().getFirst());
      int node = before.leader() % cluster.replicas().size() + 1;
      cluster.replica(node).kill();
      long began = System.nanoTime();
      cluster.replica(node).start();
      while (!hasReached(cluster.addresses().get(node - 1), before.current())) {
        if (System.nanoTime() - began > RESTART_MAX.toNanos()) {
          throw new SystemFailure(
              "replica %d did not come back within %d s".formatted(node, RESTART_MAX.toSeconds()));
        }
        Thread.sleep(LOOK);
      }
      return (System.nanoTime() - began) / 1e9;
    }

    /** With a new client: one that has failed waits longer and longer before it dials again. */
    private static boolean hasReached(String address, OrderId order) {
      try (OrdinalClient client =
          OrdinalClient.builder(List.of(address)).name("bench-restart").readTimeout(LOOK).build()) {
        return client.admin().status(address).current().compareTo(order) >= 0;
      } catch (OrdinalException away) {
        return false;
      }
    }

    @Override
    public void close() {
      observer.close();
      cluster.close();
    }
  }
}
