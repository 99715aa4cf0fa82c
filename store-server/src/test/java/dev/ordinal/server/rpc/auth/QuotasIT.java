package dev.ordinal.server.rpc.auth;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.Journal;
import dev.ordinal.journal.state.Holding;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.Enforced;
import dev.ordinal.proto.admin.v1.Grant;
import dev.ordinal.proto.admin.v1.Membership;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.store.v1.Claim;
import dev.ordinal.proto.store.v1.KeepAliveReply;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.Put;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.auth.Principal;
import dev.ordinal.server.auth.ShareSettings;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One identity cannot take from the others what there is once for all. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class QuotasIT {
  private static final int THREADS = 256;
  private static final long HOUR = 3_600_000;

  /** Granted before the rules are switched on. */
  private static final int OLD_LEASES = 13;

  private static final long FIRST_OLD_LEASE = 500;

  private final TokenMint mint = new TokenMint("first");
  private final Map<String, Channel> channels = new ConcurrentHashMap<>();
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    cluster.awaitLeader();
    for (int i = 0; i < OLD_LEASES; i++) {
      var request = LeaseGrantRequest.newBuilder().setLease(FIRST_OLD_LEASE + i).setTtlMillis(HOUR);
      var _ = LeaseGrpc.newBlockingStub(cluster.channel(1)).grant(request.build());
    }
    var _ =
        AccessGrpc.newBlockingStub(cluster.channel(1))
            .change(
                ChangeAccessRequest.newBuilder()
                    .addAdd(mint.rule())
                    .addAdd(grant("root", Right.ADMIN, ""))
                    .addAdd(member("root", "admin"))
                    .addAdd(grant("own", Right.SUBSCRIBE, "news/"))
                    .addAdd(grant("own", Right.WRITE, "own/"))
                    .addAdd(member("own", "*"))
                    .addAdd(AccessRule.newBuilder().setEnforced(Enforced.getDefaultInstance()))
                    .build());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private static AccessRule grant(String role, Right right, String prefix) {
    return AccessRule.newBuilder()
        .setGrant(Grant.newBuilder().setRole(role).setRight(right).setPrefix(bytes(prefix)))
        .build();
  }

  private static AccessRule member(String role, String identity) {
    return AccessRule.newBuilder()
        .setMembership(Membership.newBuilder().setRole(role).setIdentity(identity))
        .build();
  }

  private Channel as(String identity) {
    return channels.computeIfAbsent(identity, name -> mint.as(name, cluster.channel(1)));
  }

  /** Hears one call; what it has heard is for the test to say. */
  private record Listener<R>(Queue<R> heard, Queue<String> refusals) implements StreamObserver<R> {
    Listener() {
      this(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>());
    }

    @Override
    public void onNext(R reply) {
      heard.add(reply);
    }

    @Override
    public void onError(Throwable cause) {
      if (Status.fromThrowable(cause).getCode() != Status.Code.CANCELLED) {
        refusals.add(reason((StatusRuntimeException) cause));
      }
    }

    @Override
    public void onCompleted() {}
  }

  @Test
  void subscriptions() {
    SubscribeRequest news =
        SubscribeRequest.newBuilder().addPrefixes(bytes("news/")).setInitialState(true).build();
    Listener<SubscribeReply> modest = new Listener<>();
    takeAll(
        IdentityQuotas.Kind.SUBSCRIPTIONS,
        (StreamObserver<SubscribeReply> listener) ->
            StoreGrpc.newStub(as("greedy")).subscribe(news, listener),
        () -> {
          StoreGrpc.newStub(as("modest")).subscribe(news, modest);
          await().until(() -> !modest.heard().isEmpty());
        });
  }

  /** On two connections: one has no capacity for so many. */
  @Test
  void callsUnderWay() {
    String address = cluster.addresses().getFirst();
    ManagedChannel one =
        Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
    ManagedChannel other =
        Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).build();
    Queue<Channel> next =
        new ArrayDeque<>(List.of(mint.as("greedy", one), mint.as("greedy", other)));
    takeAll(
        IdentityQuotas.Kind.CALLS,
        (StreamObserver<KeepAliveReply> listener) -> {
          Channel turn = next.remove();
          next.add(turn);
          var _ = LeaseGrpc.newStub(turn).keepAlive(listener);
        },
        () -> assertThat(status("modest")).isEqualTo(1));
    one.shutdownNow();
    other.shutdownNow();
  }

  private int status(String identity) {
    return StoreGrpc.newBlockingStub(as(identity))
        .status(StatusRequest.getDefaultInstance())
        .getNode();
  }

  /** Begins one call too many, looks how {@code others} fare, and ends all calls. */
  private <R> void takeAll(
      IdentityQuotas.Kind kind, Consumer<StreamObserver<R>> call, Runnable others) {
    Context.CancellableContext calls = Context.current().withCancellation();
    Listener<R> greedy = new Listener<>();
    calls.run(() -> {
      for (int i = 0; i <= kind.most(); i++) {
        call.accept(greedy);
      }
    });
    await().until(() -> !greedy.refusals().isEmpty());
    assertThat(greedy.refusals()).containsExactly("SHARE_EXHAUSTED");
    calls.run(others);
    calls.cancel(null);
    await()
        .ignoreException(StatusRuntimeException.class)
        .until(() -> status("greedy"), node -> node == 1);
  }

  @Test
  void sessions() {
    makeAll(
        IdentityQuotas.Kind.SESSIONS,
        (identity, number) -> {
          OpenSession session =
              OpenSession.newBuilder()
                  .setTtlMillis(3_600_000)
                  .setNonce(identity.hashCode() + ((long) number << 32))
                  .build();
          var _ =
              StoreGrpc.newBlockingStub(as(identity))
                  .openSession(OpenSessionRequest.newBuilder().setSession(session).build());
        });
  }

  @Test
  void leases() {
    makeAll(
        IdentityQuotas.Kind.LEASES,
        (identity, number) -> grantLease(identity, identity.charAt(0) + ((long) number << 32)));
  }

  @Test
  void aLeaseThatIsGrantedAgainWhileItEnds() throws ExecutionException, InterruptedException {
    var leases = LeaseGrpc.newFutureStub(as("racer"));
    Journal journal = cluster.server(1).replica().journal();
    int alive = 0;
    for (long lease = 1_000; lease < 1_020; lease++) {
      grantLease("racer", lease);
      var revoked = leases.revoke(LeaseRevokeRequest.newBuilder().setLease(lease).build());
      grantLease("racer", lease);
      var _ = revoked.get();
      alive += journal.lease(lease) == null ? 0 : 1;
    }
    assertThat(journal.holdingOf(Ownership.idOf("racer")).leases()).isEqualTo(alive);
  }

  @Test
  void rowsWithATimeToLiveTakeNoShare() {
    AtomicInteger next = new AtomicInteger();
    int rows = IdentityQuotas.Kind.LEASES.most() + 100;
    try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
      for (int i = 0; i < THREADS; i++) {
        threads.execute(() -> {
          for (int row = next.getAndIncrement(); row < rows; row = next.getAndIncrement()) {
            commitAs("timer", timed("own/timed/" + row, 24 * HOUR));
          }
        });
      }
    }
    Journal journal = cluster.server(1).replica().journal();
    KeyRange timed = KeyRange.under(Key.of("own/timed/"));
    assertThat(journal.reader().count(timed, journal.reader().lastOrder())).isEqualTo(rows);
    assertThat(journal.holdingOf(Ownership.idOf("timer"))).isEqualTo(Holding.NONE);
    grantLease("timer", 1);
  }

  @Test
  void anExtensionNeedsTheRightToWriteItsRow() {
    Operation.Builder extension = Operation.newBuilder();
    extension.getExtendBuilder().setTtlMillis(2 * HOUR);
    commitAs("other", timed("own/extended", HOUR));

    commitAs("modest", extension.setKey(bytes("own/extended")).build());
    Operation foreign = extension.setKey(bytes("news/extended")).build();
    assertThat(
            reason(
                catchThrowableOfType(
                    StatusRuntimeException.class, () -> commitAs("modest", foreign))))
        .isEqualTo("DENIED");
  }

  @Test
  void keysAndClaimsOfLeases() {
    grantLease("keeper", 2);
    Operation.Builder counter = Operation.newBuilder().setKey(bytes("own/counter"));
    counter.getCreateCounterBuilder().setHigh(9);
    commitAs("keeper", counter.build(), leased("own/kept", 2));
    commitAs("keeper", claim("own/counter", 1, 2));
    int left = IdentityQuotas.Kind.LEASED_KEYS.most() - 3; // one key names the lease's owner
    for (; left > 0; left -= 4_000) {
      String prefix = "own/keys/" + left + "/";
      Operation[] keys = new Operation[Math.min(left, 4_000)];
      Arrays.setAll(keys, i -> leased(prefix + i, 2));
      commitAs("keeper", keys);
    }
    assertExhausted("50000 keys", () -> commitAs("keeper", leased("own/other", 2)));
    commitAs("keeper", timed("own/other-timed", HOUR));
    assertExhausted("50000 keys", () -> commitAs("keeper", claim("own/other", 1, 2)));

    commitAs("keeper", leased("own/kept", 2));
    commitAs("keeper", claim("own/counter", -1, 2));
    commitAs("keeper", leased("own/other", 2));
  }

  @Test
  void leasesFromBeforeTheRulesHaveOneShareTogether() {
    Operation[] keys = new Operation[IdentityQuotas.Kind.LEASED_KEYS.most() / OLD_LEASES];
    for (int round = 0; round < OLD_LEASES; round++) {
      long lease = FIRST_OLD_LEASE + round;
      Arrays.setAll(keys, i -> leased("own/old/" + lease + "/" + i, lease));
      commitAs("heir", keys);
    }
    Operation[] more = new Operation[OLD_LEASES];
    Arrays.setAll(more, i -> leased("own/old/more/" + i, FIRST_OLD_LEASE));
    assertExhausted("from before 'access on'", () -> commitAs("heir", more));
    commitAs("heir", keys);
    commitAs("heir", timed("own/old/timed", HOUR));

    grantLease("heir", FIRST_OLD_LEASE + 1);
    commitAs("other", more);
    for (int i = 2; i < OLD_LEASES; i++) {
      grantLease("heir", FIRST_OLD_LEASE + i);
    }
    assertExhausted("heir has", () -> grantLease("heir", FIRST_OLD_LEASE));
    for (int i = 0; i < OLD_LEASES; i++) {
      var request = LeaseRevokeRequest.newBuilder().setLease(FIRST_OLD_LEASE + i).build();
      var _ = LeaseGrpc.newBlockingStub(as("heir")).revoke(request);
    }
  }

  @Test
  void bytesOfLeasedKeys() {
    grantLease("verbose", 3);
    grantLease("modest", 4);
    Operation[] keys = new Operation[250];
    assertExhausted(
        "bytes of leases",
        () -> {
          for (int round = 0; round < 13; round++) {
            String prefix = "own/" + "x".repeat(4_000) + round + "/";
            Arrays.setAll(keys, i -> leased(prefix + i, 3));
            commitAs("verbose", keys);
          }
        });
    commitAs("modest", leased("own/short", 4));
  }

  private static void assertExhausted(String what, ThrowingCallable call) {
    StatusRuntimeException refused = catchThrowableOfType(StatusRuntimeException.class, call);
    assertThat(refused).hasMessageContaining(what);
    assertThat(reason(refused)).isEqualTo("SHARE_EXHAUSTED");
  }

  private void commitAs(String identity, Operation... operations) {
    var _ =
        StoreGrpc.newBlockingStub(as(identity))
            .commit(Requests.commit(Requests.transaction(operations)));
  }

  private void grantLease(String identity, long lease) {
    var request = LeaseGrantRequest.newBuilder().setLease(lease).setTtlMillis(HOUR).build();
    var _ = LeaseGrpc.newBlockingStub(as(identity)).grant(request);
  }

  private static Operation timed(String key, long ttlMillis) {
    return Operation.newBuilder()
        .setKey(bytes(key))
        .setPut(Put.newBuilder().setTtlMillis(ttlMillis))
        .build();
  }

  private static Operation leased(String key, long lease) {
    return Operation.newBuilder()
        .setKey(bytes(key))
        .setPut(Put.newBuilder().setLease(lease))
        .build();
  }

  private static Operation claim(String key, long delta, long lease) {
    Claim.Builder claim = Claim.newBuilder().setDelta(delta).setLease(lease);
    return Operation.newBuilder().setKey(bytes(key)).setClaim(claim).build();
  }

  /** Asks for number {@code number} of something that stays in the store. */
  private interface Making {
    void make(String identity, int number);
  }

  /** Many ask at once, and together they get exactly the share. */
  private static void makeAll(IdentityQuotas.Kind kind, Making making) {
    AtomicInteger asked = new AtomicInteger();
    AtomicInteger made = new AtomicInteger();
    Queue<String> refusals = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < THREADS; i++) {
        threads.execute(() -> {
          while (refusals.isEmpty() && made.get() < 2 * kind.most()) {
            try {
              making.make("greedy", asked.incrementAndGet());
              made.incrementAndGet();
            } catch (StatusRuntimeException e) {
              Stream.of(reason(e)).filter(why -> !why.equals("OVERLOADED")).forEach(refusals::add);
            }
          }
        });
      }
    }
    assertThat(refusals).isNotEmpty().containsOnly("SHARE_EXHAUSTED");
    assertThat(made.get()).isEqualTo(kind.most());
    assertThatCode(() -> making.make("modest", 1)).doesNotThrowAnyException();
  }

  /** Rules do not change any more, so that it does not matter who hears of them. */
  @Test
  void connections() {
    Authorizer access = new Authorizer(cluster.server(1).replica().journal(), ShareSettings.NONE);
    ServerTransportFilter arrivals = new ConnectionQuota(access);
    Principal greedy = new Principal("greedy", Long.MAX_VALUE, null);
    List<Attributes> connections = new ArrayList<>();
    for (int i = 0; i < IdentityQuotas.Kind.CONNECTIONS.most(); i++) {
      connections.add(arrivals.transportReady(Attributes.EMPTY));
      ConnectionQuota.requireRoom(connections.getLast(), greedy);
    }
    Attributes oneMore = arrivals.transportReady(Attributes.EMPTY);
    RequestFailure refused =
        catchThrowableOfType(
            RequestFailure.class, () -> ConnectionQuota.requireRoom(oneMore, greedy));
    assertThat(refused).hasMessageContaining("1024 connections");
    assertThat(refused.reason()).isEqualTo(ErrorReason.SHARE_EXHAUSTED);
    Principal modest = new Principal("modest", Long.MAX_VALUE, null);
    ConnectionQuota.requireRoom(arrivals.transportReady(Attributes.EMPTY), modest);

    arrivals.transportTerminated(connections.getFirst());
    ConnectionQuota.requireRoom(oneMore, greedy);
  }

  @Test
  void rulesOfThoseWhoAdministerAPrefix() {
    AccessChanges.add(
        as("admin"), List.of(grant("team", Right.ADMIN, "team/"), member("team", "lea")));
    IntFunction<AccessRule> rule = i -> grant("r", Right.READ, "team/" + "x".repeat(4_000) + i);
    StatusRuntimeException refused =
        catchThrowableOfType(
            StatusRuntimeException.class,
            () ->
                IntStream.range(0, 53)
                    .forEach(i ->
                        AccessChanges.add(
                            as("lea"),
                            IntStream.range(10 * i, 10 * i + 10).mapToObj(rule).toList())));
    assertThat(reason(refused)).isEqualTo("TOO_MANY_RULES");
    assertThat(AccessChanges.remove(as("lea"), rule.apply(0))).isPositive();
    assertThat(AccessChanges.add(as("admin"), IntStream.range(600, 612).mapToObj(rule).toList()))
        .isPositive();
  }
}
