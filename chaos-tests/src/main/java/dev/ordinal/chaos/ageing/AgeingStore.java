package dev.ordinal.chaos.ageing;

import static org.awaitility.Awaitility.await;

import com.google.common.collect.Streams;
import com.google.common.io.Files;
import com.sun.management.UnixOperatingSystemMXBean;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** A new store of one member that lives through a {@link Life}. */
final class AgeingStore {
  private static final double MIB = 1 << 20;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private final Life life;
  private final UUID cluster = UUID.randomUUID();
  private final LocalCluster.Layout layout;
  private final Path dir;
  private final Map<Gauge, List<Curve.Point>> points = new EnumMap<>(Gauge.class);
  private long lastOrder;

  /** Formats it in {@code folder}. */
  AgeingStore(Life life, Path folder) {
    this.life = life;
    this.layout = LocalCluster.Layout.onFreePorts(folder, 1);
    this.dir = folder.resolve("node-1");
    String member =
        "1=127.0.0.1:%d/127.0.0.1:%d"
            .formatted(layout.peerPorts().getFirst(), layout.clientPorts().getFirst());
    Formatting.founder(dir, cluster, 1, Members.parse(member), Profile.SMALL);
  }

  Life life() {
    return life;
  }

  /** Lives through all periods; {@code ended} hears of each. */
  AgeingResult age(long seed, IntConsumer ended) {
    AgeingClients clients = new AgeingClients(life.traffic(), seed);
    int period = 0;
    while (period < Life.PERIODS) {
      try (AgedReplica replica = new AgedReplica(dir)) {
        if (period == 0) {
          var _ =
              replica.decide(new Command.Retain(new RetentionChange.SetPolicy(life.retention())));
          clients.createPools(replica);
        } else {
          note(Gauge.START, period + 1, (double) replica.startTime().toMillis());
        }
        do {
          period++;
          live(period, replica, clients);
          ended.accept(period);
        } while (!Life.restartsAfter(period));
        lastOrder = replica.head().order().order();
      }
    }
    List<Curve> curves = new ArrayList<>();
    points.forEach((gauge, measured) -> curves.add(new Curve(gauge, measured)));
    return new AgeingResult(life, lastOrder, curves);
  }

  private void live(int period, AgedReplica replica, AgeingClients clients) {
    for (long step = life.stepsThrough(period - 1); step < life.stepsThrough(period); step++) {
      clients.visit(replica);
      replica.pass(life.step());
      replica.keepUp();
    }
    note(Gauge.FILES, period, (double) files(dir).count());
    note(Gauge.STATE_DISK, period, mebibytes(dir.resolve("state")));
    note(Gauge.LOG_DISK, period, mebibytes(DataDirectory.log(dir)));
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    note(Gauge.HEAP, period, memory.getHeapMemoryUsage().getUsed() / MIB);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      note(Gauge.OPEN_FILES, period, (double) system.getOpenFileDescriptorCount());
    }
  }

  private void note(Gauge gauge, int period, double value) {
    points.computeIfAbsent(gauge, _ -> new ArrayList<>()).add(new Curve.Point(period, value));
  }

  /** Files that vanish meanwhile do not count. */
  private static Stream<File> files(Path folder) {
    return Streams.stream(Files.fileTraverser().breadthFirst(folder.toFile())).filter(File::isFile);
  }

  private static double mebibytes(Path folder) {
    return files(folder).mapToLong(File::length).sum() / MIB;
  }

  /**
   * Starts a server process on the aged directory, and a second one that joins it and becomes a
   * voter. Returns how they differ afterwards; empty if they agree.
   */
  List<String> addMember(Launcher launcher) throws InterruptedException {
    try (LocalCluster replicas = LocalCluster.start(launcher, layout, false);
        OrdinalClient client = OrdinalClient.builder(replicas.addresses()).build()) {
      int node = replicas.join(cluster.toString()).node();
      for (MemberChange change :
          List.of(new MemberChange.Add(node), new MemberChange.Promote(node))) {
        await("the new member to catch up")
            .atMost(PATIENCE)
            .ignoreException(OrdinalException.class)
            .untilAsserted(() -> client.admin().membership().change(change));
      }
      return Agreement.findings(replicas.addresses(), OrderId.of(lastOrder));
    }
  }
}
