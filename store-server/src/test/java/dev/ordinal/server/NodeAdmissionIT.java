package dev.ordinal.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.MemberChange;
import dev.ordinal.client.admin.MemberList;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.admin.v1.ChangeMembersRequest;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.peer.v1.Hello;
import dev.ordinal.proto.peer.v1.SnapshotRequest;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc;
import dev.ordinal.server.config.Addressing;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.server.data.TrustedNodes;
import dev.ordinal.server.files.Folders;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.ForeignCertificate;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.wiring.ServerSupervisor;
import dev.ordinal.server.wiring.StoreServer;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three replicas with rules, under an authority whose certificates all allow every usage. */
@Tag("store")
class NodeAdmissionIT {
  private static final Transaction PUT =
      Transaction.blind().put(Key.of("private"), Value.of("v")).build();

  private static final ForeignCertificate ROOT = ForeignCertificate.authority("CN=root");
  private static final Map<String, ForeignCertificate> ISSUED = new ConcurrentHashMap<>();

  private final Map<Integer, ServerConfig.Tls> tls = new ConcurrentHashMap<>();
  private final List<ServerSupervisor> joined = new ArrayList<>();
  private final List<ManagedChannel> channels = new ArrayList<>();

  @TempDir private Path dir;
  private TestCluster cluster;
  private OrdinalClient admin;

  @BeforeEach
  void start() {
    List.of(1, 2, 3).forEach(node -> tls.put(node, named("node-" + node)));
    cluster =
        TestCluster.start(
            dir, 3, usual -> TestCluster.keepingLogOf(64 << 10).apply(encrypted(usual)));
    var rules = new ArrayList<>(AccessChanges.administeredBy("admin"));
    rules.add(AccessChanges.grant("status", Right.READ, "public/"));
    rules.add(AccessChanges.member("status", "*"));
    await()
        .ignoreExceptions()
        .until(() -> AccessChanges.add(cluster.channel(cluster.awaitLeader()), rules) > 0);
    admin =
        OrdinalClient.builder(cluster.addresses())
            .tls(certificate("admin"))
            .commitTimeout(Duration.ofMinutes(1))
            .readTimeout(Duration.ofMinutes(1))
            .build();
    List.of(1, 2, 3).forEach(node -> awaitBound(node, "node-" + node));
  }

  @AfterEach
  void stop() {
    admin.close();
    channels.forEach(ManagedChannel::shutdownNow);
    joined.forEach(ServerSupervisor::close);
    cluster.close();
  }

  @Test
  void aNewNodeGetsNothingUntilItIsAddedAndNothingAfterItIsRemoved() {
    ServerSupervisor four = join(4, "four");
    awaitApplicant(4, "four");
    awaitCaughtUp(() -> cluster.server(cluster.aFollower()));
    assertThat(order(four.server())).isZero();
    assertThat(admin.admin().membership().tryOut(new MemberChange.Add(4)).learners())
        .containsExactly(4);
    assertSnapshotRefused(4, "four", "is no member");

    assertThat(admin.admin().membership().change(new MemberChange.Add(4)).learners())
        .containsExactly(4);
    awaitCaughtUp(four::server);
    awaitBound(4, "four");

    var _ = admin.admin().membership().change(new MemberChange.Remove(4));
    long later = admin.commit(PUT).orThrow().order().value();
    awaitApplicant(4, "four");
    assertThat(order(four.server())).isLessThan(later);
  }

  @Test
  void oneReplaceAdmitsANodeAndWaitsUntilItHasCaughtUp() {
    int old = cluster.aFollower();
    ServerSupervisor four = join(4, "four");
    awaitApplicant(4, "four");

    assertThat(admin.admin().membership().change(new MemberChange.Replace(old, 4)).voters())
        .contains(4);
    awaitCaughtUp(four::server);
    await("the old one learns of its removal")
        .until(() -> cluster.server(old).replica().consensus().configuration().member(old) == null);
  }

  @Test
  void removeWithdrawsTheAdmissionOfAGuest() {
    ServerSupervisor four = join(4, "four");
    awaitApplicant(4, "four");
    var admit = ChangeMembersRequest.newBuilder();
    admit.getReplaceBuilder().setNode(cluster.aFollower()).setWith(4);
    ManagedChannel channel =
        channel(cluster.members().member(cluster.awaitLeader()).clients(), "admin");
    assertThatThrownBy(() -> AdminGrpc.newBlockingStub(channel).changeMembers(admit.build()))
        .hasMessageContaining("node 4 is admitted");
    awaitCaughtUp(four::server);

    assertThat(admin.admin().membership().change(new MemberChange.Remove(4)).unchanged()).isFalse();
    awaitApplicant(4, "four");
  }

  @Test
  void onlyItsNameBringsAMemberBackWithItsDiskOrANewOne() throws IOException {
    int node = cluster.aFollower();
    cluster.stop(node);
    long secret = admin.commit(PUT).orThrow().order().value();
    tls.put(node, named("web"));
    cluster.start(node);
    awaitApplicant(node, "web");
    awaitCaughtUp(() -> cluster.server(admin.admin().membership().list().leader()));
    assertThat(order(cluster.server(node))).isLessThan(secret);
    assertSnapshotRefused(node, "web", "its number is bound to");

    restartEmpty(node, "web");
    awaitApplicant(node, "web");
    assertThat(order(cluster.server(node))).isZero();

    restartEmpty(node, "node-" + node);
    awaitCaughtUp(() -> cluster.server(node));
    await().until(() -> admin.admin().membership().list().guests().isEmpty());
  }

  @Test
  void removeRightAfterAddLeavesNoAdmission() {
    var _ = join(4, "four");
    awaitApplicant(4, "four");
    var _ = admin.admin().membership().change(new MemberChange.Add(4));
    var _ = admin.admin().membership().change(new MemberChange.Remove(4));

    assertThat(admin.snapshot().get(Key.of("ordinal.access/rule/node/guest/4"))).isEmpty();
    awaitApplicant(4, "four");
  }

  @Test
  void aNameChoosesAmongTheNodesThatWait() {
    var _ = join(4, "web");
    awaitApplicant(4, "web");
    assertRefused(new MemberChange.Add(4, "four"), "no node with the certificate name 'four'");

    ServerSupervisor four = join(4, "four");
    awaitApplicant(4, "four");
    assertRefused(new MemberChange.Add(4), "--name");
    assertThat(admin.admin().membership().change(new MemberChange.Add(4, "four")).learners())
        .contains(4);
    awaitCaughtUp(four::server);
    awaitBound(4, "four");
    assertRefused(new MemberChange.Replace(1, 4, "web"), "has the certificate name 'four'");
  }

  @Test
  void aNewNodeAndALostDiskCatchUpBySnapshot() throws IOException {
    Value large = Value.of("v".repeat(800));
    for (int i = 0; i < 300; i++) {
      var _ = admin.commit(Transaction.blind().put(Key.of("k" + i), large).build()).orThrow();
    }
    for (int node : cluster.members().nodes()) {
      awaitCaughtUp(() -> cluster.server(node));
      long _ = cluster.server(node).replica().journal().flush();
      await().until(() -> cluster.status(node).getLogBase() > 0);
    }

    ServerSupervisor four = join(4, "four");
    awaitApplicant(4, "four");
    long order = admin.commit(PUT).orThrow().order().value();
    var _ = admin.admin().membership().change(new MemberChange.Add(4, "four"));
    await().ignoreExceptions().until(() -> order(four.server()) >= order);

    int lost = cluster.aFollower();
    restartEmpty(lost, "node-" + lost);
    await().ignoreExceptions().until(() -> order(cluster.server(lost)) >= order);
  }

  @Test
  void anAdministratorMovesAMemberToAnotherName() {
    // The client asks this node first, which then knows no leader and no applicant.
    int node = 1;
    cluster.stop(node);
    tls.put(node, named("moved"));
    cluster.start(node);
    awaitApplicant(node, "moved");

    var _ = admin.admin().membership().change(new MemberChange.Replace(node, node));
    awaitCaughtUp(() -> cluster.server(node));
    awaitBound(node, "moved");
  }

  @Test
  void aFileAdmitsNamesWhenNoQuorumIsLeft() throws IOException {
    cluster.members().nodes().forEach(cluster::stop);
    for (int node : cluster.members().nodes()) {
      tls.put(node, named("shared"));
      Files.writeString(cluster.dir(node).resolve(TrustedNodes.FILE), "shared\r\n");
      cluster.start(node);
    }
    cluster.members().nodes().forEach(node -> awaitBound(node, "shared"));
  }

  @Test
  void aMemberDoesNotStartWithFilesThatCannotWork() {
    int node = cluster.aFollower();
    cluster.stop(node);
    Path file = dir.resolve("unfit.pem");
    tls.put(node, tls(ForeignCertificate.of("CN=a").signedBy(ROOT).write(file)));
    assertThatThrownBy(() -> cluster.start(node))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining("--tls-ca FILE");

    var serverOnly = ForeignCertificate.of("CN=a").only(KeyPurposeId.id_kp_serverAuth);
    tls.put(node, tls(serverOnly.signedBy(ROOT).write(file, ROOT)));
    assertThatThrownBy(() -> cluster.start(node)).hasMessageContaining("clientAuth");
  }

  private TlsSettings certificate(String name) {
    return ISSUED
        .computeIfAbsent(name, _ -> ForeignCertificate.of("CN=" + name).signedBy(ROOT))
        .write(dir.resolve(name + ".pem"), ROOT);
  }

  private ServerConfig.Tls named(String name) {
    return tls(certificate(name));
  }

  private static ServerConfig.Tls tls(TlsSettings files) {
    return new ServerConfig.Tls(
        new Encryption(new TlsCredentials(files, TlsCredentials.Use.CLIENT_PORT), true),
        new Encryption(new TlsCredentials(files, TlsCredentials.Use.PEERS), true));
  }

  private ServerConfig encrypted(ServerConfig usual) {
    ServerConfig.Tls own = tls.getOrDefault(usual.node().number(), usual.tls());
    return Configs.withTls(usual, own);
  }

  /** It asks a follower, and must find the leader although it is not admitted. */
  private ServerSupervisor join(int node, String name) {
    Path folder = dir.resolve("joined-" + name);
    Formatting.newcomer(folder, cluster.id(), null, node, Profile.SMALL);
    ServerConfig usual = cluster.config(node);
    List<HostPort> seeds = List.of(cluster.members().member(cluster.aFollower()).peers());
    var address = TestCluster.loopback(1).member(1);
    var place = new Addressing(address, null, null, usual.addressing().metrics(), seeds, null);
    var self = new ServerConfig.Node(folder, node, cluster.id());
    var config =
        new ServerConfig(
            self,
            place,
            usual.consensus(),
            usual.memory(),
            usual.clientLimits(),
            named(name),
            usual.etcd(),
            usual.processors(),
            usual.poolMetrics());
    joined.add(ServerSupervisor.start(config, (_, _) -> {}));
    return joined.getLast();
  }

  private void restartEmpty(int node, String name) throws IOException {
    cluster.stop(node);
    await().until(() -> admin.admin().membership().list().guests().isEmpty());
    Folders.delete(cluster.dir(node));
    Formatting.newcomer(cluster.dir(node), cluster.id(), null, node, Profile.SMALL);
    tls.put(node, named(name));
    cluster.join(node, node % 3 + 1);
  }

  private void awaitBound(int node, String name) {
    Key row = Key.of("ordinal.access/rule/node/member/" + node);
    await()
        .until(() ->
            admin.snapshot().get(row).map(Row::value).filter(Value.of(name)::equals).isPresent());
  }

  private void awaitApplicant(int node, String name) {
    await()
        .until(() ->
            admin.admin().membership().list().guests().stream()
                .filter(MemberList.Guest::awaitsAdmission)
                .anyMatch(guest -> guest.node() == node && guest.certificateName().equals(name)));
  }

  /** Commits, and waits until a node has that. Installing a snapshot replaces the node's server. */
  private long awaitCaughtUp(Supplier<StoreServer> server) {
    long order = admin.commit(PUT).orThrow().order().value();
    await().ignoreExceptions().until(() -> order(server.get()) >= order);
    return order;
  }

  private static long order(StoreServer server) {
    return server.replica().progress().order();
  }

  private void assertRefused(MemberChange change, String why) {
    assertThatThrownBy(() -> admin.admin().membership().change(change)).hasMessageContaining(why);
  }

  private void assertSnapshotRefused(int node, String name, String why) {
    HostPort port = cluster.members().member(admin.admin().membership().list().leader()).peers();
    var request = SnapshotRequest.newBuilder().setHello(Hello.newBuilder().setNode(node)).build();
    assertThatThrownBy(() -> SnapshotsGrpc.newBlockingStub(channel(port, name)).offer(request))
        .hasMessageContaining(why);
  }

  private ManagedChannel channel(HostPort port, String name) {
    var files = TlsSettings.of(dir.resolve(name + ".pem"));
    channels.add(
        NettyChannelBuilder.forAddress(port.host(), port.port())
            .sslContext(NettyTls.grpcClient(new TlsCredentials(files)))
            .build());
    return channels.getLast();
  }
}
