package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client outlives the certificate or token that it began with, if that is renewed in time. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class RenewalIT {
  private static final Duration DAY = Duration.ofDays(1);
  private static final Duration SHORT = Duration.ofSeconds(20);
  private static final CertificateSubject ALICE = new CertificateSubject.Client("alice");
  private static final Key KEY = Key.of("k");
  private static final Transaction PUT = Transaction.blind().put(KEY, Value.of("v")).build();

  enum Proof {
    CERTIFICATE,
    CERTIFICATE_OF_UNARY_CALLS,
    TOKEN
  }

  /** A client with a subscription, and when the proof that it began with has expired. */
  private record Renewed(OrdinalClient client, Queue<OrderId> heard, Instant expired) {}

  private final List<TestCluster> clusters = new ArrayList<>();
  private final List<OrdinalClient> clients = new ArrayList<>();
  private final Map<Proof, Renewed> renewed = new EnumMap<>(Proof.class);

  /** All begin here, so that their proofs run out side by side. */
  @BeforeAll
  void beginAndRenew(@TempDir Path folder) throws IOException {
    renewed.put(Proof.TOKEN, withToken(folder.resolve("token")));
    renewed.put(Proof.CERTIFICATE, withCertificate(folder.resolve("stream"), false));
    renewed.put(Proof.CERTIFICATE_OF_UNARY_CALLS, withCertificate(folder.resolve("unary"), true));
  }

  @AfterAll
  void stop() {
    clients.forEach(OrdinalClient::close);
    clusters.forEach(TestCluster::close);
  }

  @ParameterizedTest
  @EnumSource
  void aRenewedProofIsShown(Proof proof) {
    Renewed alice = Objects.requireNonNull(renewed.get(proof));
    await().until(() -> Instant.now().isAfter(alice.expired()));

    assertThat(alice.client().snapshot().get(KEY)).isPresent();
    OrderId last = alice.client().commit(PUT).orThrow().order();
    await().until(() -> alice.heard().contains(last));
  }

  private Renewed withCertificate(Path folder, boolean unary) throws IOException {
    Path certs = folder.resolve("certs");
    Path node = issue(certs, new CertificateSubject.Node(List.of("127.0.0.1")), DAY);
    Encryption tls = new Encryption(new TlsCredentials(TlsSettings.of(node)), true);
    TestCluster cluster =
        TestCluster.start(
            folder, 1, config -> Configs.withTls(config, new ServerConfig.Tls(tls, tls)));
    clusters.add(cluster);
    var _ = AccessChanges.add(cluster.channel(1), AccessChanges.administeredBy("alice"));
    Path alice = issue(certs, ALICE, SHORT);
    ClientBuilder client =
        OrdinalClient.builder(cluster.addresses()).tls(TlsSettings.of(alice)).unary(unary);
    return begin(client, () -> issue(certs, ALICE, DAY));
  }

  private static Path issue(Path certs, CertificateSubject holder, Duration validity) {
    var _ = CertificateFolder.open(certs).issue(holder, validity);
    return CertificateFolder.file(certs, holder);
  }

  private Renewed withToken(Path folder) throws IOException {
    TokenMint mint = new TokenMint("first");
    TestCluster cluster = TestCluster.start(Files.createDirectory(folder), 1);
    clusters.add(cluster);
    var _ = AccessChanges.add(cluster.channel(1), List.of(mint.rule()));
    var _ = AccessChanges.add(cluster.channel(1), AccessChanges.administeredBy("alice"));
    Path file = folder.resolve("token");
    String next = mint.token(TokenMint.claims("alice", DAY));
    Duration beforeSkew = SHORT.minusMinutes(1);
    Files.writeString(file, mint.token(TokenMint.claims("alice", beforeSkew)));
    return begin(
        OrdinalClient.builder(cluster.addresses()).token(file),
        () -> Files.writeString(file, next));
  }

  /** Replaces what proves who the client is. */
  private interface Renewal {
    Path renew() throws IOException;
  }

  private Renewed begin(ClientBuilder builder, Renewal renewal) throws IOException {
    Instant expired = Instant.now().plus(SHORT).plusSeconds(1);
    Queue<OrderId> heard = new ConcurrentLinkedQueue<>();
    OrdinalClient client = builder.build();
    clients.add(client);
    var _ = client.subscribe(OrderId.NONE, List.of(), change -> heard.add(change.order()));
    OrderId first = client.commit(PUT).orThrow().order();
    await().until(() -> heard.contains(first));
    assertThat(renewal.renew()).exists();
    return new Renewed(client, heard, expired);
  }
}
