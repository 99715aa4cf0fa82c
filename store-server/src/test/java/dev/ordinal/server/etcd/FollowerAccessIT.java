package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.etcd.CompactionRequest;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.LeaseGrantRequest;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.RequestOp;
import dev.ordinal.proto.etcd.TxnRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import dev.ordinal.server.access.Demand;
import dev.ordinal.server.auth.AuthorizedCall;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.forward.WriteCallback;
import dev.ordinal.server.membership.Roster;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Configs;
import dev.ordinal.server.testing.ForeignCertificate;
import dev.ordinal.server.testing.HeldState;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The rights of a client that watches and writes at a follower, with TLS between the replicas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FollowerAccessIT {
  private static final AccessRule WATCHES =
      AccessChanges.grant("app", Right.SUBSCRIBE, "etcd/app/");

  private final ForeignCertificate root = ForeignCertificate.authority("CN=root");
  private final List<HeldState> states = List.of(new HeldState(), new HeldState());
  private TestCluster cluster;
  private ManagedChannel app;

  @BeforeAll
  void start(@TempDir Path folder) {
    Encryption tls = new Encryption(credentials("node", folder), true);
    UnaryOperator<ServerConfig> withEtcd = TestCluster.withEtcd();
    cluster =
        TestCluster.start(
            folder,
            2,
            usual -> withEtcd.apply(HeldState.applyingApart(encrypted(usual, tls))),
            node -> states.get(node - 1));
    List<AccessRule> rules = new ArrayList<>(AccessChanges.administeredBy("node"));
    rules.add(AccessChanges.member("app", "app"));
    rules.add(AccessChanges.grant("app", Right.WRITE, "etcd/own/"));
    rules.add(WATCHES);
    var _ = AccessChanges.add(cluster.channel(cluster.awaitLeader()), rules);
    // The leader now writes the roster. That must not come between the writes of a test.
    await().atMost(Duration.ofMinutes(1)).until(() -> membersInRoster() == states.size());
    int follower = cluster.aFollower();
    // A linearizable read, after which the follower knows the rules.
    Etcd.get(cluster.etcdChannel(follower), "any");
    app =
        NettyChannelBuilder.forAddress(cluster.server(follower).etcdAddress().socketAddress())
            .sslContext(NettyTls.grpcClient(credentials("app", folder)))
            .build();
  }

  private int membersInRoster() {
    var reader = cluster.server(cluster.awaitLeader()).replica().journal().reader();
    return reader.scan(Roster.ROWS, reader.lastOrder(), new PageLimit(10, 1 << 20)).rows().size();
  }

  private static ServerConfig encrypted(ServerConfig usual, Encryption tls) {
    return Configs.withTls(usual, new ServerConfig.Tls(tls, tls));
  }

  private TlsCredentials credentials(String name, Path folder) {
    ForeignCertificate own = ForeignCertificate.of("CN=" + name).signedBy(root);
    return new TlsCredentials(own.write(folder.resolve(name + ".pem"), root));
  }

  @AfterAll
  void stop() {
    app.shutdownNow();
    cluster.close();
  }

  @Test
  void aGrantThatFindsItsLeaseDoesNotMakeTheCallerAnOwner() {
    long lease = Etcd.grant(app, 600);
    long before = Etcd.put(app, "own/before", "v");
    var again = LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build();

    assertThatThrownBy(() -> Etcd.leases(cluster.etcdChannel(1)).leaseGrant(again).getID())
        .hasMessageContaining("lease already exists");
    assertThat(Etcd.put(app, "own/after", "v")).as("no owner's row between").isEqualTo(before + 1);
  }

  @Test
  void aForwardedWriteHasTheRightsOfItsClientAndNotOfTheFollower() {
    assertThat(Etcd.put(app, "own/a", "v")).isPositive();
    assertThatThrownBy(() -> Etcd.put(app, "other/a", "v"))
        .hasMessageContaining("permission denied");
  }

  @Test
  void aFollowerWithStaleRulesDoesNotRevealWhatAWriteReads() {
    TxnRequest txn =
        TxnRequest.newBuilder()
            .addSuccess(RequestOp.newBuilder().setRequestPut(Etcd.putOf("own/stale", "v")))
            .addSuccess(RequestOp.newBuilder().setRequestRange(Etcd.under("secret")))
            .build();

    Future<?> answer =
        whileTheFollowerStillHas(
            AccessChanges.grant("app", Right.READ, "etcd/secret/"), kv -> kv.txn(txn));

    assertThatThrownBy(answer::get).hasMessageContaining("has lost the right to read the answer");
    assertThat(Etcd.get(app, "own/stale").getCount()).isEqualTo(1);
  }

  @Test
  void aFollowerWithStaleRulesDoesNotCompact() {
    long past = Etcd.put(app, "own/compact", "1");
    var compact = CompactionRequest.newBuilder().setRevision(Etcd.put(app, "own/compact", "2"));

    Future<?> answer =
        whileTheFollowerStillHas(
            AccessChanges.grant("app", Right.WRITE, "etcd/"), kv -> kv.compact(compact.build()));

    assertThatThrownBy(answer::get).hasMessageContaining("permission denied");
    assertThat(Etcd.kv(app).range(Etcd.under("own").setRevision(past).build()).getCount())
        .isPositive();
  }

  /** Makes a call at the follower after {@code rule} was removed, and before that is applied. */
  private Future<?> whileTheFollowerStillHas(
      AccessRule rule, Function<KVGrpc.KVFutureStub, Future<?>> call) {
    ManagedChannel leader = cluster.channel(cluster.awaitLeader());
    HeldState follower = states.get(cluster.aFollower() - 1);
    var _ = AccessChanges.add(leader, List.of(rule));
    Etcd.get(app, "own/any");
    follower.hold();
    try {
      var _ = AccessChanges.remove(leader, rule);
      Future<?> answer = call.apply(KVGrpc.newFutureStub(app));
      // The calls of one connection start in order.
      var _ = Etcd.kv(app).range(Etcd.under("own").setSerializable(true).build());
      return answer;
    } finally {
      follower.release();
    }
  }

  @Test
  void theLeaderChecksTheRightToCompactItself() {
    AuthorizedCall caller =
        new AuthorizedCall(
            new Principal("app", Long.MAX_VALUE, null), "Compact", Demand.SOME_RIGHT, new Open());
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    cluster
        .server(cluster.awaitLeader())
        .api()
        .write(
            caller,
            new Command.Configure(new SettingsChange.MarkCompacted(1)),
            Waiter.of(
                new Sender("", 1),
                System.nanoTime(),
                Duration.ofSeconds(30).toNanos(),
                () -> false),
            new WriteCallback(outcome::complete, outcome::completeExceptionally));

    assertThatThrownBy(outcome::join).hasMessageContaining("may not write");
  }

  /** A call that nobody ends. */
  private record Open() implements AuthorizedCall.Transport {
    @Override
    public void refuse(RequestFailure why) {
      throw why;
    }

    @Override
    public boolean isRefused() {
      return false;
    }
  }

  @Test
  void ofTwoGrantsOfOneLeaseThatAreUnderWayOnlyOneRecordsAnOwner() {
    int leader = cluster.awaitLeader();
    var grant = LeaseGrantRequest.newBuilder().setID(77).setTTL(600).build();
    ManagedChannel admin = cluster.etcdChannel(leader);
    long before = Etcd.put(admin, "before", "v");
    List<Future<?>> grants = new ArrayList<>();
    states.get(leader - 1).hold();
    try {
      grants.add(LeaseGrpc.newFutureStub(admin).leaseGrant(grant));
      grants.add(LeaseGrpc.newFutureStub(admin).leaseGrant(grant));
      var _ = Etcd.kv(admin).range(Etcd.under("own").setSerializable(true).build());
    } finally {
      states.get(leader - 1).release();
    }

    assertThat(grants.getFirst()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(grants.getLast()).failsWithin(Duration.ofMinutes(1));
    assertThat(Etcd.put(admin, "after", "v")).as("one owner's row between").isEqualTo(before + 2);
  }

  @Test
  void aWatchWithoutTheRightIsRefusedAndOneThatLosesItEndsBeforeTheNextEvent() {
    int leader = cluster.awaitLeader();
    try (Watching watching = new Watching(app)) {
      watching.ask(Watching.under("other"));
      assertThat(watching.next())
          .returns(true, WatchResponse::getCanceled)
          .returns("etcdserver: permission denied", WatchResponse::getCancelReason);
      watching.create(Watching.under("app"));
      Etcd.put(cluster.etcdChannel(leader), "app/a", "seen");
      assertThat(watching.events(1)).hasSize(1);

      var _ = AccessChanges.remove(cluster.channel(leader), WATCHES);
      Etcd.put(cluster.etcdChannel(leader), "app/a", "secret");
      assertThat(watching.end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
    }
  }
}
