package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.reason;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.ordinal.proto.admin.v1.AccessGrpc;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.ChangeAccessRequest;
import dev.ordinal.proto.admin.v1.Enforced;
import dev.ordinal.proto.admin.v1.Grant;
import dev.ordinal.proto.admin.v1.Membership;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.store.v1.KeepAliveReply;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.OpenSession;
import dev.ordinal.proto.store.v1.OpenSessionRequest;
import dev.ordinal.proto.store.v1.StatusRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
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
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One identity cannot take from the others what there is once for all. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class QuotasTest {
  private static final int THREADS = 256;

  private final TokenMint mint = new TokenMint("first");
  private final Map<String, Channel> channels = new ConcurrentHashMap<>();
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    var _ =
        AccessGrpc.newBlockingStub(cluster.channel(1))
            .change(
                ChangeAccessRequest.newBuilder()
                    .addAdd(mint.rule())
                    .addAdd(grant("root", Right.ADMIN, ""))
                    .addAdd(member("root", "admin"))
                    .addAdd(grant("own", Right.SUBSCRIBE, "own/"))
                    .addAdd(member("own", "greedy"))
                    .addAdd(member("own", "modest"))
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
        SubscribeRequest.newBuilder().addPrefixes(bytes("own/")).setInitialState(true).build();
    Listener<SubscribeReply> modest = new Listener<>();
    takeAll(
        Quotas.Kind.SUBSCRIPTIONS,
        (StreamObserver<SubscribeReply> listener) ->
            StoreGrpc.newStub(as("greedy")).subscribe(news, listener),
        () -> {
          StoreGrpc.newStub(as("modest")).subscribe(news, modest);
          await().until(() -> !modest.heard().isEmpty());
        });
  }

  /** On two connections: one has no room for so many. */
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
        Quotas.Kind.CALLS,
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
  private <R> void takeAll(Quotas.Kind kind, Consumer<StreamObserver<R>> call, Runnable others) {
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
        Quotas.Kind.SESSIONS,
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
        Quotas.Kind.LEASES,
        (identity, number) -> {
          long lease = identity.charAt(0) + ((long) number << 32);
          var _ =
              LeaseGrpc.newBlockingStub(as(identity))
                  .grant(
                      LeaseGrantRequest.newBuilder()
                          .setLease(lease)
                          .setTtlMillis(3_600_000)
                          .build());
        });
  }

  /** Asks for number {@code number} of something that stays in the store. */
  private interface Making {
    void make(String identity, int number);
  }

  private static void makeAll(Quotas.Kind kind, Making making) {
    AtomicInteger asked = new AtomicInteger();
    Queue<String> refusals = new ConcurrentLinkedQueue<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < THREADS; i++) {
        threads.execute(() -> {
          try {
            while (refusals.isEmpty() && asked.get() < 2 * kind.most()) {
              making.make("greedy", asked.incrementAndGet());
            }
          } catch (StatusRuntimeException e) {
            refusals.add(reason(e));
          }
        });
      }
    }
    assertThat(refusals).isNotEmpty().containsOnly("SHARE_EXHAUSTED");
    assertThat(asked.get()).isGreaterThan(kind.most());
    assertThatCode(() -> making.make("modest", 1)).doesNotThrowAnyException();
  }

  /** Rules do not change any more, so that it does not matter who hears of them. */
  @Test
  void connections() throws NoSuchAlgorithmException {
    Authorizer access = new Authorizer(cluster.server(1).replica().journal(), _ -> List.of());
    ServerTransportFilter arrivals = new ConnectionQuota(access);
    SSLSession nobody = SSLContext.getDefault().createSSLEngine().getSession();
    Attributes encrypted =
        Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_SSL_SESSION, nobody).build();
    List<Attributes> connections = new ArrayList<>();
    for (int i = 0; i <= Quotas.Kind.CONNECTIONS.most(); i++) {
      connections.add(arrivals.transportReady(encrypted));
    }
    ConnectionQuota.requireRoom(connections.get(Quotas.Kind.CONNECTIONS.most() - 1));
    StatusRuntimeException refused =
        catchThrowableOfType(
            StatusRuntimeException.class, () -> ConnectionQuota.requireRoom(connections.getLast()));
    assertThat(reason(refused)).isEqualTo("SHARE_EXHAUSTED");

    connections.forEach(arrivals::transportTerminated);
    ConnectionQuota.requireRoom(arrivals.transportReady(encrypted));
  }
}
