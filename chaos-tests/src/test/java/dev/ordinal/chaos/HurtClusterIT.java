package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.cluster.DiskFault;
import dev.ordinal.chaos.cluster.DiskWrite;
import dev.ordinal.chaos.cluster.LinkState;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.ProcessCluster;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.load.Agreement;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three real replicas bear what is done to them, and the harness does what it says. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("chaos")
class HurtClusterIT {
  private static final int NODES = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private ChaosCluster cluster;
  private OrdinalClient client;
  private Members members;

  @BeforeAll
  void start(@TempDir Path folder) throws InterruptedException {
    cluster = ProcessCluster.start(Servers.faultyLauncher(Processors.FOUR), NODES, folder);
    client = OrdinalClient.builder(cluster.addresses()).commitTimeout(PATIENCE).build();
    members = new Members(client);
  }

  @AfterAll
  void stop() {
    client.close();
    cluster.close();
  }

  /** What one test did to the network must not fail the next. */
  @AfterEach
  void heal() {
    cluster.network().heal();
  }

  /** Clients reach it, as before: what it says must not count. */
  @Test
  void aLeaderThatIsCutOffFromTheOthersIsReplacedAndComesBack() {
    OrderId _ = put("a");
    int cutOff = members.leader();
    for (Machine other : cluster.machines()) {
      cluster.network().set(cutOff, other.node(), new LinkState.Cut());
      cluster.network().set(other.node(), cutOff, new LinkState.Cut());
    }
    OrderId without = put("b");
    assertThat(client.admin().status(address(cutOff)).current()).isLessThan(without);
    assertThat(cluster.network().harmed()).isPositive();

    cluster.network().heal();
    Servers.awaitOrder(client, address(cutOff), without);
    assertThat(Agreement.findings(client.addresses(), put("c"))).isEmpty();
  }

  /** It sends heartbeats, and hears no answers. */
  @Test
  void aLeaderThatHearsNobodyIsReplaced() {
    OrderId _ = put("a");
    int deaf = members.leader();
    for (Machine other : cluster.machines()) {
      cluster.network().set(other.node(), deaf, new LinkState.Cut());
    }
    OrderId without = put("b");
    cluster.network().heal();
    Servers.awaitOrder(client, address(deaf), without);
    assertThat(Agreement.findings(client.addresses(), put("c"))).isEmpty();
  }

  @Test
  void aNewcomerAndAnEmptiedDiskAreServed() {
    OrderId _ = put("a");
    String identity = members.list().cluster();
    Machine newcomer = cluster.join(identity);
    members.awaitReady(newcomer.node());

    Machine emptied = cluster.machine(members.leader() % NODES + 1);
    String lost = members.incarnation(emptied.node());
    emptied.kill();
    emptied.startAnew(identity);
    members.awaitReplaced(emptied.node(), lost);
    OrderId last = put("b");
    Servers.awaitOrder(client, address(newcomer.node()), last);
    Servers.awaitOrder(client, address(emptied.node()), last);
  }

  /** Nobody knows what such a disk has: the process ends, and the next one looks. */
  @Test
  void aReplicaWhoseSyncFailsEndsIsStartedAgainAndCatchesUp() throws IOException {
    Machine victim = cluster.machine(members.leader() % NODES + 1);
    long before = victim.struck();
    victim.hurt(DiskFault.FAILED_SYNC, DiskWrite.LOG);
    OrderId _ = put("a");
    await().atMost(PATIENCE).until(() -> victim.struck() == before + 1);
    OrderId last = put("b");
    Servers.awaitOrder(client, address(victim.node()), last);
    assertThat(Files.readString(victim.output())).contains("injected fault: sync failed");
    assertThat(Agreement.findings(client.addresses(), last)).isEmpty();
  }

  /** Its log has what it never said it has, and its state what the log did not say is applied. */
  @Test
  void aReplicaThatDiesBetweenWritingAndSayingSoCatchesUp() {
    Machine victim = cluster.machine(members.leader() % NODES + 1);
    for (DiskWrite write : new DiskWrite[] {DiskWrite.LOG, DiskWrite.STATE}) {
      long before = victim.struck();
      victim.hurt(DiskFault.DEATH_AFTER, write);
      OrderId _ = put("a");
      await().atMost(PATIENCE).until(() -> victim.struck() > before);
      Servers.awaitOrder(client, address(victim.node()), put("b"));
    }
    assertThat(Agreement.findings(client.addresses(), put("c"))).isEmpty();
  }

  private OrderId put(String key) {
    Transaction put = Transaction.blind().put(Key.of(key), Value.of("v")).build();
    return client.commit(put).orThrow().order();
  }

  private String address(int node) {
    return cluster.addresses().get(node - 1);
  }
}
