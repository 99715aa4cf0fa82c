package dev.ordinal.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import dev.ordinal.server.net.Handshakes.End;
import dev.ordinal.server.testing.ForeignCertificate;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.HasByteBuffer;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerTransportFilter;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.ClientCalls;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.handler.ssl.util.LazyX509Certificate;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients and peers share one event loop here, as they do with consensus on two processors. */
@SuppressWarnings("NullAway.Init") // each test starts its own listener
class HandshakesTest {
  private static final CertificateSubject NODE = new CertificateSubject.Node(List.of("127.0.0.1"));
  private static final int HANDSHAKE_RECORD = 0x16;
  private static final int ALERT_RECORD = 0x15;

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final List<SSLSession> sessions = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> release = new CompletableFuture<>();

  @TempDir private Path dir;
  private TlsSettings files;
  private EventLoops loops;
  private Handshakes handshakes;
  private HostPort clients;

  private void startWithOwnAuthority() {
    var _ = CertificateFolder.open(dir).issue(NODE, Duration.ofDays(1));
    start(TlsSettings.of(CertificateFolder.file(dir, NODE)));
  }

  private void start(TlsSettings own) {
    files = own;
    loops = new EventLoops("test", 1, null, encryption(TlsCredentials.Use.PEERS));
    open.push(loops);
    handshakes = loops.handshakes(Listener.Callers.CLIENTS);
    clients = listen(Listener.Callers.CLIENTS, TlsCredentials.Use.CLIENT_PORT);
  }

  private Encryption encryption(TlsCredentials.Use use) {
    return new Encryption(new TlsCredentials(files, use), true);
  }

  private HostPort listen(Listener.Callers callers, TlsCredentials.Use use) {
    ServerTransportFilter noting =
        new ServerTransportFilter() {
          @Override
          public Attributes transportReady(Attributes connection) {
            sessions.add(Objects.requireNonNull(connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION)));
            return connection;
          }
        };
    var offer =
        new Listener.Offer(
            callers,
            HostPort.parse("127.0.0.1:0"),
            encryption(use),
            List.of(new HealthStatusManager().getHealthService().bindService()),
            builder -> builder.addTransportFilter(noting),
            1_024);
    Listener listener = Listener.open(offer, loops);
    open.push(listener);
    return listener.address();
  }

  @AfterEach
  void stop() throws Exception {
    release.complete(true);
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  /** Occupies the only thread for the handshakes of clients, until {@link #release} completes. */
  private void holdThread() {
    CompletableFuture<Boolean> held = new CompletableFuture<>();
    var _ =
        handshakes.offer(
            false,
            () -> {
              held.complete(true);
              release.join();
            });
    held.join();
  }

  private ManagedChannel client(TlsSettings shown) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(clients.host(), clients.port())
            .sslContext(NettyTls.grpcClient(new TlsCredentials(shown)))
            .build();
    open.push(channel::shutdownNow);
    return channel;
  }

  private static void call(ManagedChannel channel) {
    var _ = HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance());
  }

  private byte[] hello() throws SSLException {
    SSLEngine engine = new TlsCredentials(files).context().createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), hello);
    return Arrays.copyOf(hello.array(), hello.position());
  }

  private List<Socket> callersSaying(byte[] bytes, int count) throws IOException {
    List<Socket> callers = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      callers.add(new Socket(InetAddress.getLoopbackAddress(), clients.port()));
      open.push(callers.getLast());
      callers.getLast().getOutputStream().write(bytes);
    }
    return callers;
  }

  @Test
  void aStormOfClientsOccupiesOnlyTheThreadForTheirHandshakes() throws IOException {
    startWithOwnAuthority();
    ManagedChannel established = client(files);
    call(established);
    ManagedChannel peer = loops.dial(listen(Listener.Callers.PEERS, TlsCredentials.Use.PEERS), 99);
    open.push(peer::shutdownNow);
    call(peer);
    holdThread();

    List<Socket> storm = callersSaying(hello(), 400);
    await().until(() -> handshakes.waiting() == storm.size());
    call(established);
    peer.enterIdle();
    call(peer);
    assertThat(loops.handshakes(Listener.Callers.PEERS).ended(End.COMPLETED)).isEqualTo(2);
    for (Socket each : storm) {
      assertThat(each.getInputStream().available()).as("the event loop answers none").isZero();
    }

    release.complete(true);
    for (Socket each : storm) {
      assertThat(each.getInputStream().read()).isEqualTo(HANDSHAKE_RECORD);
    }
  }

  @Test
  void aCallerThatHasLeftCostsNoHandshake() throws IOException {
    startWithOwnAuthority();
    holdThread();
    List<Socket> callers = callersSaying(hello(), 10);
    await().until(() -> handshakes.waiting() == callers.size());
    for (Socket each : callers) {
      each.close();
    }
    await().until(() -> handshakes.waiting() == 0);
    assertThat(handshakes.ended(End.ABANDONED)).isEqualTo(callers.size());
  }

  @Test
  void aFullQueueRefusesNewCallersAndPrefersThoseThatHaveBegun() throws IOException {
    startWithOwnAuthority();
    holdThread();
    List<String> order = new CopyOnWriteArrayList<>();
    for (int i = 0; i < Handshakes.WAITING_MAX; i++) {
      assertThat(handshakes.offer(true, () -> order.add("new"))).isNotNull();
    }
    assertThat(handshakes.offer(false, () -> order.add("begun"))).isNotNull();
    assertThat(callersSaying(hello(), 1).getFirst().getInputStream().read()).isEqualTo(-1);
    assertThat(handshakes.ended(End.REFUSED)).isOne();

    release.complete(true);
    await().until(() -> handshakes.waiting() == 0);
    assertThat(order.getFirst()).isEqualTo("begun");
    call(client(files));
  }

  @Test
  void aCallerThatBreaksTheProtocolGetsAnAlert() throws IOException {
    startWithOwnAuthority();
    byte[] unknownMessage = {HANDSHAKE_RECORD, 3, 3, 0, 4, 99, 0, 0, 0};
    Socket caller = callersSaying(unknownMessage, 1).getFirst();
    assertThat(caller.getInputStream().readAllBytes()).startsWith(ALERT_RECORD);
    assertThat(handshakes.ended(End.FAILED)).isOne();
  }

  @Test
  void aMalformedCertificateInTheChainFailsTheHandshake() throws Exception {
    startWithOwnAuthority();
    ForeignCertificate alice = ForeignCertificate.of("CN=alice").signedBy(null);
    byte[] emptySequence = {0x30, 0};
    X509Certificate[] chain = {alice.certificate(), new LazyX509Certificate(emptySequence)};
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        new KeyManager[] {new Showing(alice.keys().getPrivate(), List.of(chain))},
        InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
        null);
    var caller =
        (SSLSocket) context.getSocketFactory().createSocket(clients.host(), clients.port());
    open.push(caller);
    caller.startHandshake();

    await().until(() -> handshakes.ended(End.FAILED) == 1);
    call(client(files));
  }

  /** Shows a chain that no key store would accept. */
  private record Showing(PrivateKey key, List<X509Certificate> chain) implements X509KeyManager {
    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
      return "only";
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void withItsOwnAuthorityAReplicaUsesBoringSslInBothDirections() throws Exception {
    startWithOwnAuthority();
    call(client(files));
    assertThat(sessions.getFirst().getClass().getName()).contains("OpenSsl");
    assertThat(
            CertificateNames.ofClient(
                Objects.requireNonNull(CallerCertificate.of(sessions.getFirst())).verified()))
        .contains("127.0.0.1");
    assertThat(NettyTls.grpcPeer(new TlsCredentials(files)).sessionContext().getClass().getName())
        .contains("OpenSsl");
  }

  @Test
  void whatADialledPeerSendsWaitsOnTheHeap() {
    startWithOwnAuthority();
    ManagedChannel peer = loops.dial(clients, 99);
    open.push(peer::shutdownNow);
    var check = HealthGrpc.getCheckMethod();
    var isDirect =
        new MethodDescriptor.Marshaller<Boolean>() {
          @Override
          public InputStream stream(Boolean value) {
            throw new UnsupportedOperationException();
          }

          @Override
          public Boolean parse(InputStream reply) {
            return Objects.requireNonNull(((HasByteBuffer) reply).getByteBuffer()).isDirect();
          }
        };
    var method = check.toBuilder(check.getRequestMarshaller(), isDirect).build();
    var request = HealthCheckRequest.getDefaultInstance();
    assertThat(ClientCalls.blockingUnaryCall(peer, method, CallOptions.DEFAULT, request)).isFalse();
  }

  @Test
  void aReplicaChecksTheHostAndTheAuthorityOfWhomItDials() {
    startWithOwnAuthority();
    // It leads to loopback, and is in no certificate.
    ManagedChannel unnamed = loops.dial(new HostPort("0.0.0.0", clients.port()), 99);
    open.push(unnamed::shutdownNow);
    assertThatThrownBy(() -> call(unnamed)).hasStackTraceContaining("is for other hosts");

    EventLoops dialling = loops;
    dir = dir.resolve("others");
    startWithOwnAuthority();
    ManagedChannel stranger = dialling.dial(clients, 99);
    open.push(stranger::shutdownNow);
    assertThatThrownBy(() -> call(stranger)).hasStackTraceContaining("signed by nobody who is");
  }

  /** BoringSSL cannot verify these keys, and their clients would show no certificate. */
  @ParameterizedTest
  @ValueSource(strings = {"Ed25519", "Ed448", "RSASSA-PSS"})
  void anotherAuthorityMayCertifyEveryKindOfKey(String algorithm) throws Exception {
    ForeignCertificate root = ForeignCertificate.authority("CN=root");
    start(ForeignCertificate.of("CN=node").signedBy(root).write(dir.resolve("node.pem"), root));
    ForeignCertificate alice = ForeignCertificate.of("CN=alice").key(algorithm).signedBy(root);
    call(client(alice.write(dir.resolve("alice.pem"), root)));
    assertThat(Objects.requireNonNull(CallerCertificate.of(sessions.getFirst())).verified())
        .isEqualTo(alice.certificate());
  }
}
