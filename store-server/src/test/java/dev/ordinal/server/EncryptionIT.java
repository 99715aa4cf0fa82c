package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.AbstractStringAssert;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Two replicas that refuse plaintext, with one authority for clients and another for peers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class EncryptionIT {
  private static final Duration DAY = Duration.ofDays(1);
  private static final CertificateSubject NODE = new CertificateSubject.Node(List.of("127.0.0.1"));
  private static final CertificateSubject ALICE = new CertificateSubject.Client("alice");
  private static final Key KEY = Key.of("k");
  private static final Transaction PUT = Transaction.blind().put(KEY, Value.of("v")).build();

  private Path dir;
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    dir = folder;
    EncryptionOptions options =
        CommandLine.populateCommand(
            new EncryptionOptions(),
            "--tls-cert=" + certificate(NODE, DAY),
            "--peer-tls-cert=" + certificate("peers", NODE, DAY),
            "--require-tls");
    System.clearProperty(TlsSettings.CERTIFICATE);
    ServerConfig.Tls tls = options.read();
    cluster = TestCluster.start(dir.resolve("shared"), 2, config -> Configs.withTls(config, tls));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Path certificate(CertificateSubject holder, Duration validity) {
    return certificate("certs", holder, validity);
  }

  private Path certificate(String authority, CertificateSubject holder, Duration validity) {
    Path certs = dir.resolve(authority);
    var _ = CertificateFolder.open(certs).issue(holder, validity);
    return CertificateFolder.file(certs, holder);
  }

  private static ServerConfig.Tls with(Path certificate, boolean required) {
    Encryption all = new Encryption(new TlsCredentials(TlsSettings.of(certificate)), required);
    return new ServerConfig.Tls(all, all);
  }

  private static OrdinalClient client(TestCluster cluster, @Nullable Path certificate) {
    return builder(cluster.addresses(), certificate).commitTimeout(Duration.ofMinutes(1)).build();
  }

  private static ClientBuilder builder(List<String> addresses, @Nullable Path certificate) {
    return OrdinalClient.builder(addresses)
        .tls(certificate == null ? null : TlsSettings.of(certificate));
  }

  /**
   * Returns how a read fails, or "null". A refused client tries until its timeout. So the timeout
   * starts short, and doubles while the failure lacks {@code words}.
   */
  private static String refusal(List<String> addresses, @Nullable Path certificate, String words) {
    Throwable failure = null;
    for (int millis = 400; millis < 20_000; millis *= 2) {
      try (OrdinalClient client =
          builder(addresses, certificate).readTimeout(Duration.ofMillis(millis)).build()) {
        failure = catchThrowable(() -> client.snapshot().get(KEY));
      }
      if (failure == null || failure.toString().contains(words)) {
        break;
      }
    }
    return String.valueOf(failure);
  }

  private static AbstractStringAssert<?> assertRefused(
      List<String> addresses, @Nullable Path certificate, String words) {
    return assertThat(refusal(addresses, certificate, words)).contains(words);
  }

  /** Each replica in turn, while a client that knows nothing of it goes on. */
  @Test
  void aRunningStoreIsSwitchedToTlsReplicaByReplica() {
    Path certificate = certificate(NODE, DAY);
    Map<Integer, ServerConfig.Tls> present = new ConcurrentHashMap<>();
    try (TestCluster switched =
            TestCluster.start(
                dir.resolve("store"),
                3,
                config ->
                    Configs.withTls(
                        config,
                        present.getOrDefault(config.node().number(), ServerConfig.Tls.NONE)));
        OrdinalClient client = client(switched, null)) {
      assertRefused(switched.addresses(), certificate, "it does not speak TLS");
      for (int node : switched.members().nodes()) {
        switched.stop(node);
        present.put(node, with(certificate, false));
        switched.start(node);
        assertThat(client.commit(PUT)).isInstanceOf(Outcome.Committed.class);
      }
      for (int node : switched.members().nodes()) {
        switched.stop(node);
        present.put(node, with(certificate, true));
        switched.start(node);
      }
      try (OrdinalClient encrypted = client(switched, certificate)) {
        assertThat(encrypted.commit(PUT)).isInstanceOf(Outcome.Committed.class);
      }
    }
  }

  @Test
  void whoCannotConnectIsToldWhatToDo() {
    Path alice = certificate(ALICE, DAY);
    try (OrdinalClient client = client(cluster, alice)) {
      assertThat(client.commit(PUT)).isInstanceOf(Outcome.Committed.class);
    }
    Path stranger = certificate("others", ALICE, DAY);
    // It leads to loopback, and is in no certificate.
    String unnamed = "0.0.0.0:" + cluster.members().member(1).clients().port();
    assertRefused(cluster.addresses(), null, "takes only TLS")
        .contains("--tls-cert")
        .doesNotContain("GOAWAY");
    assertRefused(cluster.addresses(), stranger, "signed by nobody who is trusted here");
    assertRefused(List.of(unnamed), alice, "its certificate is for other hosts");
  }

  @Test
  void aPortThatClosesWhileTlsBeginsIsCalledThat() throws IOException {
    try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> closeAllThatComeTo(port));
      assertRefused(
              List.of("127.0.0.1:" + port.getLocalPort()),
              certificate(ALICE, DAY),
              "it closed the connection while TLS began")
          .doesNotContain("Pipeline");
    }
  }

  private static void closeAllThatComeTo(ServerSocket port) {
    while (!port.isClosed()) {
      try {
        port.accept().close();
      } catch (IOException closed) {
        return;
      }
    }
  }

  @Test
  void peersAreThoseWithTheCertificateOfAServer() {
    assertThat(refusalByPeers(certificate("peers", ALICE, DAY)))
        .contains("shows the certificate of a client, alice", "needs one for servers");
    assertThat(refusalByPeers(certificate(NODE, DAY)))
        .as("the authority of clients")
        .contains("is not trusted", "an authority that the server does not trust");
  }

  private String refusalByPeers(Path certificate) {
    HostPort address = cluster.members().member(1).peers();
    TlsCredentials shown =
        new TlsCredentials(
            new TlsSettings(certificate, null, dir.resolve("peers").resolve("ca.pem")));
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(address.host(), address.port())
            .sslContext(NettyTls.grpcClient(shown))
            .build();
    try {
      return String.valueOf(
          catchThrowable(() ->
              SnapshotsGrpc.newBlockingStub(channel)
                  .withDeadlineAfter(1, TimeUnit.MINUTES)
                  .offer(SnapshotRequest.getDefaultInstance())));
    } finally {
      channel.shutdownNow();
    }
  }

  @Test
  void probesNeedNoTlsAndMetricsDo() throws Exception {
    URI metrics = URI.create("http://" + cluster.server(1).metricsAddress() + "/metrics");
    try (HttpClient http = HttpClient.newHttpClient()) {
      assertThat(get(http, metrics.resolve("/health")).statusCode()).isEqualTo(200);
      assertThat(get(http, metrics).body()).isEqualTo("/metrics takes only https\n");
    }
    TlsCredentials alice = new TlsCredentials(TlsSettings.of(certificate(ALICE, DAY)));
    try (HttpClient https = HttpClient.newBuilder().sslContext(alice.context()).build()) {
      URI encrypted = URI.create(metrics.toString().replace("http:", "https:"));
      assertThat(get(https, encrypted).body())
          .contains("ordinal_commits_total")
          .containsPattern("ordinal_tls_handshakes_total.result=.completed.,use=.peers.. [1-9]");
    }
  }

  private static HttpResponse<String> get(HttpClient http, URI page) throws Exception {
    return http.send(HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aCertificateIsReplacedUnderLoadWithoutALostCommit() {
    Path alice = certificate(ALICE, DAY);
    try (OrdinalClient client = client(cluster, alice)) {
      var _ = certificate(NODE, Duration.ofSeconds(2));
      awaitRefusal(client, alice, "its certificate has expired");
      var _ = certificate(NODE, DAY);
      awaitRefusal(client, alice, "null");
    }
  }

  private void awaitRefusal(OrdinalClient client, Path certificate, String words) {
    await(words)
        .atMost(Duration.ofMinutes(2))
        .until(() -> {
          assertThat(client.commit(PUT)).isInstanceOf(Outcome.Committed.class);
          return refusal(cluster.addresses(), certificate, words).contains(words);
        });
  }
}
