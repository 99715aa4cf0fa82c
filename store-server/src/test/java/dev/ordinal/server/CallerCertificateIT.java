package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.ForeignCertificate;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a replica makes of its callers' certificates, which it checks after the handshake. */
class CallerCertificateIT {
  private static final String ADMIN = "spiffe://example.test/admin";

  private final ForeignCertificate root = ForeignCertificate.authority("CN=root");
  private final ForeignCertificate other = ForeignCertificate.authority("CN=other");
  private final ForeignCertificate node = ForeignCertificate.of("CN=node").signedBy(root);
  private final List<ManagedChannel> channels = new ArrayList<>();

  @TempDir private Path dir;
  private TestCluster cluster;

  @BeforeEach
  void start() {
    trust(root);
    cluster = TestCluster.start(dir, 1, this::encrypted);
  }

  @AfterEach
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    cluster.close();
  }

  private void trust(ForeignCertificate... authorities) {
    var _ = node.write(dir.resolve("node.pem"), authorities);
  }

  private ServerConfig encrypted(ServerConfig usual) {
    var files = TlsSettings.of(dir.resolve("node.pem"));
    var all = new Encryption(new TlsCredentials(files, TlsCredentials.Use.CLIENT_PORT), true);
    var tls = new ServerConfig.Tls(all, Encryption.NONE);
    return Configs.withTls(usual, tls);
  }

  private void switchRulesOn() {
    var _ = AccessChanges.add(cluster.channel(1), AccessChanges.administeredBy(ADMIN));
  }

  private static ForeignCertificate.Draft admin() {
    return ForeignCertificate.of("O=example").uri(ADMIN);
  }

  private ManagedChannel showing(ForeignCertificate own) {
    var files = own.write(dir.resolve(channels.size() + ".pem"), root);
    channels.add(
        NettyChannelBuilder.forAddress("127.0.0.1", cluster.members().member(1).clients().port())
            .sslContext(NettyTls.grpcClient(new TlsCredentials(files)))
            .build());
    return channels.getLast();
  }

  /** Empty if the call succeeds. */
  private static String refusal(ManagedChannel channel) {
    Throwable failure =
        catchThrowable(
            () -> StoreGrpc.newBlockingStub(channel).status(StatusRequest.getDefaultInstance()));
    return failure == null ? "" : failure.toString();
  }

  @Test
  void aCertificateThatDoesNotCountIsNobodyAndIsToldWhy() {
    ManagedChannel foreign = showing(admin().signedBy(other));
    assertThat(refusal(foreign)).as("without rules").isEmpty();
    switchRulesOn();

    assertThat(refusal(showing(admin().signedBy(root)))).isEmpty();
    assertThat(refusal(foreign)).contains("UNAUTHENTICATED", "does not trust", "'CN=other'");
    assertThat(refusal(showing(admin().endsIn(Duration.ofDays(-1)).signedBy(root))))
        .contains("has expired");
    assertThat(refusal(showing(admin().only(KeyPurposeId.id_kp_serverAuth).signedBy(root))))
        .contains("clientAuth");
    assertThat(refusal(showing(ForeignCertificate.of("O=example").signedBy(root))))
        .contains("no usable name");
  }

  @Test
  void aRotationOfAuthoritiesKeepsOpenConnections() {
    switchRulesOn();
    ManagedChannel before = showing(admin().signedBy(root));
    ManagedChannel early = showing(admin().signedBy(other));
    assertThat(refusal(before)).isEmpty();
    assertThat(refusal(early)).contains("does not trust");

    trust(other);
    await().until(() -> refusal(early).isEmpty());
    assertThat(refusal(before)).isEmpty();
    assertThat(refusal(showing(admin().signedBy(root)))).contains("does not trust");
  }

  @Test
  void aLoneServerNeedsAnAuthorityOnlyIfCertificatesGiveAllRights() {
    cluster.stop(1);
    trust();
    cluster.start(1);
    ManagedChannel admin = showing(admin().signedBy(root));
    await()
        .ignoreExceptions()
        .until(() -> AccessChanges.add(admin, AccessChanges.administeredBy(ADMIN)) > 0);
    assertThat(refusal(admin)).contains("the server has no authority");

    cluster.stop(1);
    assertThatThrownBy(() -> cluster.start(1))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining("--tls-ca");
  }
}
