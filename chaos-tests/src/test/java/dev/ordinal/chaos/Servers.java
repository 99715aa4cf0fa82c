package dev.ordinal.chaos;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.FaultyServer;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.load.Load;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.server.ServerMain;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three replicas, each a process of its own, started from the classes under test. */
public final class Servers {
  /** As the launcher gives a replica. */
  static final String HEAP = "-Xmx192m";

  private static final int NODES = 3;

  private Servers() {}

  /**
   * The classes under test. For figures, {@code -Dordinal.launcher=./ordinal} takes what users run
   * instead, on all processors of the machine.
   */
  public static Launcher launcher(Processors processors) {
    String script = System.getProperty("ordinal.launcher");
    return script == null
        ? QuickStart.of(ServerMain.class, HEAP, announced(processors))
        : new Launcher(
            List.of(Path.of("..").resolve(script).toAbsolutePath().toString()), List.of());
  }

  /** Returns the JVM option, and notes it in the report of the test. */
  private static String announced(Processors processors) {
    System.out.println(processors);
    return processors.jvmOption();
  }

  /**
   * The classes under test, with the memory that the launcher gives a replica. A leader is lost
   * after 3 s of silence, not of 0.4 s: it may share its processor with other tests.
   */
  public static LocalCluster startAsUsersDo(Path folder, Processors processors)
      throws InterruptedException {
    Launcher launcher =
        Launcher.ofThisJvm(ServerMain.class.getName(), usualOptions(processors))
            .serving("--election-ticks-min", "300", "--election-ticks-max", "400");
    return LocalCluster.start(launcher, LocalCluster.Layout.onFreePorts(folder, NODES), false);
  }

  /** The launcher's argument files for a replica, with the least memory that it accepts. */
  private static List<String> usualOptions(Processors processors) {
    List<String> files = new ArrayList<>(List.of("common", "replica", "replica-jit"));
    if (Runtime.version().feature() == 25) {
      files.addAll(List.of("replica.java25", "long-running.java25"));
    }
    Path folder = Path.of("..", "packaging", "scripts", "jvm").toAbsolutePath();
    return Stream.concat(
            files.stream().map(name -> "@" + folder.resolve(name + ".args")),
            Stream.of(HEAP, "-XX:MaxDirectMemorySize=48m", announced(processors)))
        .toList();
  }

  /** The classes under test, on disks that can be made to fail. */
  static Launcher faultyLauncher(Processors processors) {
    return QuickStart.of(FaultyServer.class, HEAP, announced(processors));
  }

  static LocalCluster start(Path folder, Processors processors) throws InterruptedException {
    return LocalCluster.start(
        launcher(processors), LocalCluster.Layout.onFreePorts(folder, NODES), false);
  }

  /** The command of {@code launcher}, quoted for a shell script. */
  static String shellWords(Launcher launcher) {
    return launcher.words().stream()
        .map(word -> "'" + word.replace("'", "'\\''") + "'")
        .collect(Collectors.joining(" "));
  }

  /** A client that waits for a commit as long as a busy machine may need. */
  static OrdinalClient connect(LocalCluster cluster) {
    return OrdinalClient.builder(cluster.addresses()).commitTimeout(Duration.ofMinutes(2)).build();
  }

  /** Waits until one of them says that it leads, and names it. */
  public static int awaitLeader(OrdinalClient client) {
    return await("a leader")
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(20))
        .until(() -> Leaders.present(client), leaders -> !leaders.isEmpty())
        .getFirst()
        .node();
  }

  /** Waits until the replica at {@code address} has applied {@code order}. */
  public static void awaitOrder(OrdinalClient client, String address, OrderId order) {
    await(address + " to reach order ID " + order)
        .atMost(Duration.ofMinutes(1))
        .ignoreException(OrdinalException.class)
        .until(() -> !client.status(address).current().isBefore(order));
  }

  /** Waits for so many more commits, as a sign that the store is there. */
  static void awaitCommits(Load load, long more) {
    long goal = load.acknowledged() + more;
    await(more + " more commits")
        .atMost(Duration.ofMinutes(3))
        .until(() -> load.acknowledged() >= goal);
  }
}
