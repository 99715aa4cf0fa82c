package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.etcd.CampaignRequest;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.Compare;
import dev.ordinal.proto.etcd.ElectionGrpc;
import dev.ordinal.proto.etcd.HashRequest;
import dev.ordinal.proto.etcd.LeaderRequest;
import dev.ordinal.proto.etcd.LeaseLeasesRequest;
import dev.ordinal.proto.etcd.LeaseRevokeRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.LockGrpc;
import dev.ordinal.proto.etcd.LockRequest;
import dev.ordinal.proto.etcd.MaintenanceGrpc;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.api.StoreApi;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.ForeignCertificate;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** TLS and Ordinal's rules of access on the etcd port. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EtcdAccessIT {
  private static final String DENIED = "PERMISSION_DENIED: etcdserver: permission denied";

  private final ForeignCertificate root = ForeignCertificate.authority("CN=root");
  private final List<ManagedChannel> channels = new ArrayList<>();
  private Path dir;
  private TestCluster cluster;
  private ManagedChannel admin;
  private ManagedChannel app;

  @BeforeAll
  void start(@TempDir Path folder) {
    dir = folder;
    Encryption tls = new Encryption(credentials("node"), true);
    UnaryOperator<ServerConfig> withEtcd = TestCluster.withEtcd();
    cluster = TestCluster.start(dir, 1, usual -> withEtcd.apply(encrypted(usual, tls)));
    List<AccessRule> rules =
        new ArrayList<>(
            List.of(
                AccessChanges.grant("app", Right.WRITE, "etcd/app/"),
                AccessChanges.grant("app", Right.READ, "etcd/public/"),
                AccessChanges.grant("app", Right.SUBSCRIBE, "etcd/app/"),
                AccessChanges.grant("agents", Right.WRITE, "etcd/run/{identity}"),
                AccessChanges.member("agents", "n1"),
                AccessChanges.member("app", "app"),
                AccessChanges.member("app", "greedy"),
                AccessChanges.member("app", "waiter")));
    rules.addAll(AccessChanges.administeredBy("node"));
    var _ = AccessChanges.add(cluster.channel(1), rules);
    admin = cluster.etcdChannel(1);
    app = channelOf("app");
  }

  private static ServerConfig encrypted(ServerConfig usual, Encryption tls) {
    return Configs.withTls(usual, new ServerConfig.Tls(tls, tls));
  }

  private TlsCredentials credentials(String name) {
    ForeignCertificate own = ForeignCertificate.of("CN=" + name).signedBy(root);
    return new TlsCredentials(own.write(dir.resolve(name + ".pem"), root));
  }

  private ManagedChannel channelOf(String name) {
    channels.add(dial().sslContext(NettyTls.grpcClient(credentials(name))).build());
    return channels.getLast();
  }

  private NettyChannelBuilder dial() {
    return NettyChannelBuilder.forAddress(cluster.server(1).etcdAddress().socketAddress());
  }

  @AfterAll
  void stop() {
    channels.forEach(ManagedChannel::shutdownNow);
    cluster.close();
  }

  @Test
  void aCertificateHasTheRightsOfItsRoles() {
    Etcd.put(app, "app/k", "v");

    assertThat(Etcd.kv(app).range(Etcd.under("app").build()).getCount()).isEqualTo(1);
    assertThatThrownBy(() -> Etcd.put(app, "other", "v")).hasMessage(DENIED);
    assertThatThrownBy(() -> Etcd.get(app, "other")).hasMessage(DENIED);
    assertThatThrownBy(() -> Etcd.get(channelOf("stranger"), "app/k")).hasMessage(DENIED);
  }

  @Test
  void aGrantCanHaveTheCallersName() {
    ManagedChannel agent = channelOf("n1");
    Etcd.put(agent, "run/n1/k", "v");

    assertThat(Etcd.kv(agent).range(Etcd.under("run/n1").build()).getCount()).isEqualTo(1);
    assertThatThrownBy(() -> Etcd.put(agent, "run/n10/k", "v")).hasMessage(DENIED);
    assertThatThrownBy(() -> Etcd.get(agent, "run/n10")).hasMessage(DENIED);
  }

  @Test
  void aTransactionNeedsTheRightsOfBothBranches() {
    RequestOp own = RequestOp.newBuilder().setRequestPut(Etcd.putOf("app/txn", "")).build();
    RequestOp write = RequestOp.newBuilder().setRequestPut(Etcd.putOf("public/k", "")).build();
    RequestOp read = RequestOp.newBuilder().setRequestRange(Etcd.under("secret")).build();
    Compare compare = Compare.newBuilder().setKey(Etcd.bytes("secret/k")).build();

    assertThat(
            List.of(
                TxnRequest.newBuilder().addCompare(compare),
                TxnRequest.newBuilder().addCompare(compare).addSuccess(own),
                TxnRequest.newBuilder().addSuccess(own).addFailure(read),
                TxnRequest.newBuilder().addSuccess(own).addFailure(write)))
        .allSatisfy(
            txn -> assertThatThrownBy(() -> Etcd.kv(app).txn(txn.build())).hasMessage(DENIED));
    assertThat(Etcd.get(admin, "app/txn").getCount()).isZero();
  }

  @Test
  void leasesAndMaintenanceAreNotOpenToOthers() {
    long foreign = Etcd.grant(admin, 100);
    var leases = Etcd.leases(app);
    var own = LeaseTimeToLiveRequest.newBuilder().setID(Etcd.grant(app, 100)).setKeys(true);

    assertThat(leases.leaseTimeToLive(own.build()).getKeysList()).isEmpty();
    assertThat(
            List.<Runnable>of(
                () -> leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(foreign).build()),
                () -> leases.leaseTimeToLive(own.setID(foreign).build()),
                () -> leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()),
                () -> Etcd.kv(app).put(Etcd.putOf("app/x", "").setLease(foreign).build()),
                () -> Etcd.kv(app).compact(CompactionRequest.newBuilder().setRevision(1).build()),
                () -> MaintenanceGrpc.newBlockingStub(app).hash(HashRequest.getDefaultInstance())))
        .allSatisfy(call -> assertThatThrownBy(call::run).hasMessage(DENIED));
  }

  @Test
  void anIdentityHasItsShareOfWatchesOverAllItsStreams() {
    ManagedChannel greedy = channelOf("greedy");
    int share = IdentityQuotas.Kind.WATCHES.most();
    try (Watching second = new Watching(greedy);
        Watching other = new Watching(app)) {
      try (Watching first = new Watching(greedy)) {
        IntStream.range(0, share).forEach(_ -> first.ask(Watching.under("app/w")));
        assertThat(first.next(share)).noneMatch(WatchResponse::getCanceled);

        second.ask(Watching.under("app/w"));
        assertThat(second.next().getCancelReason()).contains("may have 10000 watches");
        other.create(Watching.under("app/w"));

        first.cancel(0);
        assertThat(first.next().getCanceled()).isTrue();
        second.create(Watching.under("app/w"));
      }
      await().untilAsserted(() -> second.create(Watching.under("app/w")));
    }
  }

  @Test
  void observingNeedsOnlyTheRightToReadAndWaitingCountsAsASubscription() {
    var campaign = CampaignRequest.newBuilder().setName(Etcd.bytes("public/vote")).build();
    var _ = ElectionGrpc.newBlockingStub(admin).campaign(campaign);
    var lock = LockRequest.newBuilder().setName(Etcd.bytes("app/lock")).build();
    ManagedChannel waiter = channelOf("waiter");
    var name = LeaderRequest.newBuilder().setName(campaign.getName()).build();
    var observed =
        Stream.generate(() -> ElectionGrpc.newBlockingStub(waiter).observe(name))
            .limit(IdentityQuotas.Kind.SUBSCRIPTIONS.most())
            .toList();
    assertThat(observed).allMatch(each -> each.next().hasKv());

    var locks = LockGrpc.newBlockingStub(waiter);
    assertThat(locks.lock(lock).getKey()).as("a free lock does not wait").isNotEmpty();
    assertThatThrownBy(() -> locks.lock(lock)).hasMessageContaining("256 subscriptions");
    assertThatThrownBy(() -> ElectionGrpc.newBlockingStub(waiter).observe(name).next())
        .hasMessageContaining("256 subscriptions");
    await().until(() -> Etcd.kv(admin).range(Etcd.under("app/lock").build()).getCount() == 1);
    var _ = Etcd.kv(admin).deleteRange(Etcd.deletionUnder("app/lock").build());
  }

  /** An API server of Kubernetes opens a stream for each kind. */
  @Test
  void aWatchStreamIsNoSubscription() {
    List<Watching> streams =
        Stream.generate(() -> new Watching(app))
            .limit(IdentityQuotas.Kind.SUBSCRIPTIONS.most() + 1)
            .toList();

    streams.forEach(each -> each.create(Watching.under("app/kind")));
    streams.forEach(Watching::close);
  }

  @Test
  void onlyThisPortTakesTls12() throws IOException {
    SocketFactory tls = credentials("app").context().getSocketFactory();

    shakeHandsWithTls12(tls, cluster.server(1).etcdAddress());
    assertThatThrownBy(() -> shakeHandsWithTls12(tls, cluster.members().member(1).clients()))
        .isInstanceOf(IOException.class);
  }

  private static void shakeHandsWithTls12(SocketFactory tls, HostPort port) throws IOException {
    try (SSLSocket socket = (SSLSocket) tls.createSocket(port.host(), port.port())) {
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      socket.startHandshake();
    }
  }

  @Test
  void aCallerWithFewRightsCanWatchFromThePresentAfterTheFloorHasReachedIt() {
    long last = Etcd.put(app, "app/floor/k", "v");
    StoreApi store = cluster.server(1).api();
    store.submitInternal(new Command.Retain(new RetentionChange.MoveFloor(last)), _ -> {}, _ -> {});
    await().until(() -> store.head().retention().floor() == last);

    try (Watching watch = new Watching(app)) {
      long present = Etcd.get(app, "app/floor/k").getHeader().getRevision();
      watch.create(Watching.under("app/floor").setStartRevision(present));
      Etcd.put(app, "app/floor/k", "next");
      assertThat(watch.next().getEventsCount()).isOne();
    }
    var _ = Etcd.kv(app).deleteRange(Etcd.deletionUnder("app/floor").build());
  }

  @Test
  void aCertificateCanBeRequiredWithoutRules(@TempDir Path folder) throws IOException {
    Encryption tls = new Encryption(credentials("open"), false);
    EtcdSettings strict =
        new EtcdSettings(new HostPort("127.0.0.1", 0), null, 128, 4, "3.6.1", true);
    try (TestCluster open =
            TestCluster.start(folder, 1, usual -> encrypted(usual, tls).withEtcd(strict));
        RawHttp stranger = new RawHttp(SocketFactory.getDefault(), open.server(1).etcdAddress());
        RawHttp known =
            new RawHttp(
                credentials("any").context().getSocketFactory(), open.server(1).etcdAddress())) {
      assertThat(stranger.post("/v3/kv/range", "{\"key\":\"aw==\"}"))
          .startsWith("401")
          .contains("--etcd-client-cert-auth");
      assertThat(known.post("/v3/kv/range", "{\"key\":\"aw==\"}")).startsWith("200");
      assertThat(stranger.post("/version", "")).contains("3.6.1", "3.6.0");
    }
  }

  @Test
  void theGatewayKnowsCertificatesToo() throws IOException {
    SocketFactory tls = credentials("app").context().getSocketFactory();
    try (RawHttp https = new RawHttp(tls, cluster.server(1).etcdAddress())) {
      assertThat(https.post("/v3/kv/range", "{\"key\":\"YXBwL2s=\"}")).startsWith("200");
      assertThat(https.post("/v3/kv/range", "{\"key\":\"b3RoZXI=\"}")).startsWith("403");
    }
  }

  @Test
  void plaintextIsRefusedInBothProtocols() throws IOException {
    channels.add(dial().usePlaintext().disableRetry().build());
    ManagedChannel plain = channels.getLast();

    assertThatThrownBy(() -> Etcd.get(plain, "app/k")).hasMessageContaining("only TLS");
    try (RawHttp http = new RawHttp(SocketFactory.getDefault(), cluster.server(1).etcdAddress())) {
      assertThat(http.post("/v3/kv/range", "{}")).isEqualTo("400 ");
    }
  }
}
