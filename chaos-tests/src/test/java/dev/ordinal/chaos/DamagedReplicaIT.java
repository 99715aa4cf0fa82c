package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import dev.ordinal.local.Supervisor;
import dev.ordinal.testbed.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A replica whose disk fails it mends what it can; the others go on without it meanwhile. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("chaos")
class DamagedReplicaIT {
  private static final int STORAGE = 74;
  private static final Path PRLIMIT = Path.of("/usr/bin/prlimit");
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final int WRITES_MAX = 10_000;
  private static final String MARKED = "the value whose bytes will change";

  private Path folder;
  private LocalCluster cluster;
  private OrdinalClient client;

  @BeforeAll
  void start(@TempDir Path folder) throws InterruptedException {
    this.folder = folder;
    cluster = Servers.start(folder, Processors.TWO);
    client = Servers.connect(cluster);
  }

  @AfterAll
  void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void aReplicaWithACorruptRecordVotesAgainWithANewDisk() throws Exception {
    put("a", MARKED);
    OrderId last = put("b", "after it");
    int follower = aFollower();
    Servers.awaitOrder(client, cluster.addresses().get(follower - 1), last);
    ReplicaProcess victim = cluster.replica(follower);
    victim.kill();
    String lost = incarnation(follower);
    corrupt(folder.resolve("node-" + follower).resolve("log"));

    victim.start();
    await("the node to be taken back")
        .atMost(PATIENCE)
        .until(() -> !incarnation(follower).equals(lost));
    assertThat(Files.readString(victim.output())).contains("the log cannot be trusted");

    OrderId later = put("c", "with it");
    Servers.awaitOrder(client, cluster.addresses().get(follower - 1), later);
    assertThat(Agreement.findings(cluster.addresses(), later)).isEmpty();
  }

  @Test
  void aReplicaWithADamagedStateMakesItAgain() throws Exception {
    OrderId last = put("a", "1");
    int follower = aFollower();
    String address = cluster.addresses().get(follower - 1);
    Servers.awaitOrder(client, address, last);
    ReplicaProcess victim = cluster.replica(follower);
    victim.stop();
    Files.delete(folder.resolve("node-" + follower).resolve("state").resolve("CURRENT"));

    OrderId later = put("b", "2");
    victim.start();
    Servers.awaitOrder(client, address, later);
    assertThat(Agreement.findings(cluster.addresses(), later)).isEmpty();
  }

  /** As on a disk without space: the system refuses to let a file grow. */
  @Test
  void aReplicaWhoseDiskIsFullEndsAndIsStartedAgainWhenThereIsRoom() throws Exception {
    assumeThat(PRLIMIT).as("without prlimit no disk can be made to look full").exists();
    List<String> told = new CopyOnWriteArrayList<>();
    try (Supervisor supervisor = new Supervisor(told::add)) {
      put("a", "1");
      ReplicaProcess victim = cluster.replica(aFollower());
      supervisor.watch(victim);
      CompletableFuture<Integer> end = victim.onExit();
      fillDisk(victim);
      for (int i = 0; !end.isDone() && i < WRITES_MAX; i++) {
        put("k" + i, "v");
      }
      assertThat(end.get(1, TimeUnit.MINUTES)).isEqualTo(STORAGE);
      assertThat(Files.readString(victim.output()))
          .containsPattern("of the log in .*node-%d.*: File too large".formatted(victim.node()));

      OrderId later = put("b", "2");
      Servers.awaitOrder(client, cluster.addresses().get(victim.node() - 1), later);
      assertThat(Agreement.findings(cluster.addresses(), later)).isEmpty();
      assertThat(told.getFirst()).contains("ended with exit code 74, starts again");
    }
  }

  /** The disk that counts as {@code node}'s. */
  private String incarnation(int node) {
    return client.admin().membership().list().members().stream()
        .filter(member -> member.node() == node)
        .findFirst()
        .orElseThrow()
        .incarnation();
  }

  private static void fillDisk(ReplicaProcess victim) throws Exception {
    Program.run(
        0,
        new ProcessBuilder(
            PRLIMIT.toString(), "--pid", Long.toString(victim.pid()), "--fsize=4096"));
  }

  private int aFollower() {
    return Servers.awaitLeader(client) % cluster.replicas().size() + 1;
  }

  private OrderId put(String key, String value) {
    Transaction put = Transaction.blind().put(Key.of(key), Value.of(value)).build();
    return client.commit(put).orThrow().order();
  }

  /** Changes one byte of the marked value, wherever it lies. */
  private static void corrupt(Path log) throws IOException {
    List<Path> files;
    try (Stream<Path> found = Files.walk(log)) {
      files = found.filter(Files::isRegularFile).toList();
    }
    int changed = 0;
    for (Path file : files) {
      byte[] bytes = Files.readAllBytes(file);
      int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(MARKED);
      if (at >= 0) {
        bytes[at] ^= 1;
        Files.write(file, bytes);
        changed++;
      }
    }
    assertThat(changed).as("files of %s with the value", log).isPositive();
  }
}
