package dev.ordinal.chaos;

import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.load.Load;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.Leaders;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Three replicas, each a process of its own, started from the archive. */
public final class Servers {
  private Servers() {}

  /** Its JVMs see these processors. In a run for figures, they see those of the machine. */
  public static Launcher launcher(Processors processors) {
    return Ordinal.isMeasured() ? Ordinal.launcher() : Ordinal.launcher(announced(processors));
  }

  /** Returns the JVM option, and notes it in the report of the test. */
  private static String announced(Processors processors) {
    System.out.println(processors);
    return processors.jvmOption();
  }

  /**
   * Starts replicas with the least heap that they accept. A leader is lost after 3 s of silence,
   * not of 0.4 s: it may share its processor with other tests.
   */
  public static LocalCluster startWithLeastHeap(Path folder, Processors processors)
      throws InterruptedException {
    Launcher launcher =
        Ordinal.launcher("-Xmx192m", announced(processors))
            .serving("--election-ticks-min", "300", "--election-ticks-max", "400");
    return Founders.start(launcher, folder);
  }

  /** Its replicas have disks that can be made to fail. */
  static Launcher faultyLauncher(Processors processors) {
    return new Launcher(launcher(processors).command(List.of("faulty")), List.of());
  }

  static LocalCluster start(Path folder, Processors processors) throws InterruptedException {
    return Founders.start(launcher(processors), folder);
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
        .until(() -> !client.admin().status(address).current().isBefore(order));
  }

  /** Waits for this many more commits, as a sign that the store is there. */
  static void awaitCommits(Load load, long more) {
    long goal = load.acknowledged() + more;
    await(more + " more commits")
        .atMost(Duration.ofMinutes(3))
        .until(() -> load.acknowledged() >= goal);
  }
}
