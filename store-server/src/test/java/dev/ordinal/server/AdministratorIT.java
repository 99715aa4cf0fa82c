package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerSupervisor;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas with mutual TLS and roles, from the first administrator on. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class AdministratorIT {
  private static final Duration DAY = Duration.ofDays(1);

  private Path dir = Path.of("");
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    dir = folder;
    Path node = certificate(new CertificateSubject.Node(List.of("127.0.0.1")));
    cluster = TestCluster.start(dir.resolve("store"), 3, config -> encrypted(config, node));
    appoint("alice", true);
    await().until(() -> cluster.members().nodes().stream().noneMatch(this::isOpen));
  }

  /** Whether a replica answers somebody without a name. */
  private boolean isOpen(int node) {
    try {
      return cluster.status(node).getNode() == node;
    } catch (StatusRuntimeException refused) {
      return false;
    }
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Path certificate(CertificateSubject holder) {
    Path certs = dir.resolve("certs");
    var _ = CertificateFolder.open(certs).issue(holder, DAY);
    return CertificateFolder.file(certs, holder);
  }

  private static ServerConfig encrypted(ServerConfig config, Path certificate) {
    Encryption both = new Encryption(new TlsCredentials(TlsSettings.of(certificate)), false);
    return Configs.withTls(config, new ServerConfig.Tls(both, both));
  }

  /** On every machine, as somebody does who does not know which replica leads. */
  private void appoint(String identity, boolean first) {
    cluster
        .members()
        .nodes()
        .forEach(node -> new AdminNomination(identity, first).leaveIn(cluster.dir(node)));
  }

  private OrdinalClient as(String identity) {
    return OrdinalClient.builder(cluster.addresses())
        .tls(TlsSettings.of(certificate(new CertificateSubject.Client(identity))))
        .build();
  }

  private boolean mayAdminister(String identity) {
    try (OrdinalClient client = as(identity)) {
      return !client.admin().membership().list().members().isEmpty();
    } catch (OrdinalException refused) {
      return false;
    }
  }

  @Test
  void theFirstAdministratorGivesRightsToOthersByTheNamesOfTheirCertificates() {
    Key task = Key.of("task/1");
    Transaction put = Transaction.blind().put(task, Value.of("v")).build();
    try (OrdinalClient alice = as("alice");
        OrdinalClient bob = as("bob");
        OrdinalClient nobody = OrdinalClient.builder(cluster.addresses()).tls(null).build()) {
      assertThat(alice.admin().access().rules().identity()).isEqualTo("alice");
      assertThat(alice.admin().access().rules().rules()).contains(new AccessRule.Enforced());
      assertThatThrownBy(() -> bob.snapshot().get(task)).hasMessageContaining("bob is refused");
      assertThatThrownBy(() -> nobody.snapshot().get(task)).hasMessageContaining("certificate");

      var _ =
          alice
              .admin()
              .access()
              .change(
                  List.of(
                      new AccessRule.Grant("tasks", AccessRule.Right.WRITE, Key.of("task/")),
                      new AccessRule.Member("tasks", "bob")),
                  List.of());
      // Each replica judges by the rules that it has applied.
      await().until(() -> bob.commit(put).isCommitted());
      await().ignoreExceptions().until(() -> bob.snapshot().get(task).isPresent());
      assertThat(bob.commit(Transaction.blind().put(Key.of("x"), Value.of("v")).build()))
          .asString()
          .contains("bob is refused: it may not write x");
    }
  }

  @Test
  void aLostAdministratorIsReplacedOnTheMachineOfTheLeader() {
    assertThat(mayAdminister("carol")).isFalse();
    appoint("carol", false);
    await().until(() -> mayAdminister("carol"));
  }

  @Test
  void theNameThatAStoreIsFormattedWithCountsOnce() {
    appoint("mallory", true);
    await()
        .until(() ->
            cluster.members().nodes().stream()
                .allMatch(node -> AdminNomination.in(cluster.dir(node)) == null));
    assertThat(mayAdminister("mallory")).isFalse();
  }

  @Test
  void aStoreThatIsFormattedWithAnAdministratorIsClosedUntilItHasRules() {
    Path data = dir.resolve("new");
    Members members = TestCluster.loopback(3);
    int exit =
        ServerMain.run(
            "format",
            "--node=1",
            "--administrator=alice",
            "--cluster=" + cluster.id(),
            "--members=" + members,
            "--dir=" + data);
    assertThat(exit).isZero();
    ServerConfig usual = cluster.config(1);
    ServerConfig alone =
        new ServerConfig(
            new ServerConfig.Node(data, 1, null),
            usual.addressing(),
            usual.consensus(),
            usual.memory(),
            usual.clientLimits(),
            ServerConfig.Tls.NONE,
            usual.etcd(),
            usual.processors(),
            usual.poolMetrics());
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(members.member(1).clients().socketAddress())
            .usePlaintext()
            .build();
    try (var _ = ServerSupervisor.start(alone, (_, _) -> {})) {
      assertThatThrownBy(() -> AccessChanges.add(channel, AccessChanges.administeredBy("early")))
          .hasMessageContaining("the store is waiting for a leader");
    } finally {
      channel.shutdownNow();
    }
  }
}
