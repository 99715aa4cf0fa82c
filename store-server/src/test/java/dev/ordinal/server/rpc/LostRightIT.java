package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.AccessChanges.add;
import static dev.ordinal.server.testing.AccessChanges.grant;
import static dev.ordinal.server.testing.AccessChanges.member;
import static dev.ordinal.server.testing.AccessChanges.remove;
import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.proto.admin.v1.AccessRule;
import dev.ordinal.proto.admin.v1.Right;
import dev.ordinal.proto.store.v1.ChangeRetentionRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.LeaseRevokeReply;
import dev.ordinal.proto.store.v1.LeaseRevokeRequest;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.RetentionReply;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.auth.Authorizer;
import dev.ordinal.server.auth.ShareSettings;
import dev.ordinal.server.error.Errors;
import dev.ordinal.server.error.LeaderHints;
import dev.ordinal.server.net.EventLoops;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.Listener;
import dev.ordinal.server.outbound.Outbound;
import dev.ordinal.server.rpc.call.ReadPool;
import dev.ordinal.server.rpc.call.Replies;
import dev.ordinal.server.rpc.call.RpcCall;
import dev.ordinal.server.rpc.lease.LeaseService;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import dev.ordinal.server.wiring.StoreServer;
import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What is under way ends when its right is taken away. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class LostRightIT {
  private final TokenMint mint = new TokenMint("first");
  private TestCluster cluster;

  /** Began when there was no rule, and has not sent its request. */
  private BlockingClientCall<ChangeRetentionRequest, RetentionReply> early;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    early =
        ClientCalls.blockingBidiStreamingCall(
            cluster.channel(1), RetentionGrpc.getChangeMethod(), CallOptions.DEFAULT);
    add(cluster.channel(1), List.of(mint.rule()));
    add(cluster.channel(1), AccessChanges.administeredBy("admin"));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Channel as(String identity) {
    return mint.as(identity, cluster.channel(1));
  }

  @Test
  void aSubscriberHearsNothingThatCommittedAfterItsRightWasTakenAway() {
    AccessRule right = grant("news", Right.SUBSCRIBE, "news/");
    add(as("admin"), List.of(right, member("news", "reader")));
    Queue<SubscribeReply> heard = new ConcurrentLinkedQueue<>();
    CompletableFuture<StatusRuntimeException> end = new CompletableFuture<>();
    StoreGrpc.newStub(as("reader"))
        .subscribe(
            SubscribeRequest.newBuilder().addPrefixes(bytes("news/")).setInitialState(true).build(),
            new StreamObserver<>() {
              @Override
              public void onNext(SubscribeReply reply) {
                heard.add(reply);
              }

              @Override
              public void onError(Throwable cause) {
                end.complete((StatusRuntimeException) cause);
              }

              @Override
              public void onCompleted() {}
            });
    commitAs("admin", "news/1");
    await().until(() -> heard.toString().contains("news/1"));

    remove(as("admin"), right);
    commitAs("admin", "news/2");

    assertThat(Requests.reason(end.join())).isEqualTo("DENIED");
    assertThat(heard.toString()).doesNotContain("news/2");
  }

  @Test
  void aReadingStreamEndsWhenItsRightIsTakenAway() {
    AccessRule right = grant("bulk", Right.READ, "bulk/");
    add(as("admin"), List.of(right, member("bulk", "reader")));
    int pages = 12;
    for (int page = 0; page < pages; page++) {
      var _ =
          StoreGrpc.newBlockingStub(as("admin"))
              .commit(commit(transaction(put("bulk/" + page, "x".repeat(1 << 20)))));
    }
    Queue<Message> read = new ConcurrentLinkedQueue<>();
    CompletableFuture<StatusRuntimeException> end = new CompletableFuture<>();
    CompletableFuture<ClientCallStreamObserver<?>> call = new CompletableFuture<>();
    StoreGrpc.newStub(as("reader"))
        .readStream(
            ReadRequest.newBuilder()
                .setRange(Range.newBuilder().setStart(bytes("bulk/")).setEnd(bytes("bulk0")))
                .build(),
            new ClientResponseObserver<ReadRequest, ReadReply>() {
              @Override
              public void beforeStart(ClientCallStreamObserver<ReadRequest> requests) {
                requests.disableAutoRequestWithInitial(1);
                call.complete(requests);
              }

              @Override
              public void onNext(ReadReply page) {
                read.add(page);
              }

              @Override
              public void onError(Throwable cause) {
                end.complete((StatusRuntimeException) cause);
              }

              @Override
              public void onCompleted() {
                end.completeExceptionally(new AssertionError("it read everything"));
              }
            });
    await().until(() -> !read.isEmpty());

    remove(as("admin"), right);
    call.join().request(pages);

    assertThat(Requests.reason(end.join())).isEqualTo("DENIED");
    assertThat(read).hasSizeLessThan(pages);
  }

  private long commitAs(String identity, String key) {
    return StoreGrpc.newBlockingStub(as(identity))
        .commit(commit(transaction(put(key, "1"))))
        .getCommitted()
        .getOrder();
  }

  @Test
  void noTransactionUsesARightThatWasTakenAwayBeforeIt() throws InterruptedException {
    AccessRule membership = member("own", "fast");
    add(as("admin"), List.of(grant("own", Right.WRITE, "own/")));
    for (int round = 0; round < 10; round++) {
      add(as("admin"), List.of(membership));
      Channel fast = as("fast");
      AtomicLong last = new AtomicLong();
      Thread writer =
          Thread.ofVirtual()
              .start(() -> {
                while (true) {
                  try {
                    last.set(
                        StoreGrpc.newBlockingStub(fast)
                            .commit(commit(transaction(put("own/fast", "1"))))
                            .getCommitted()
                            .getOrder());
                  } catch (StatusRuntimeException e) {
                    if (Requests.reason(e).equals("DENIED")) {
                      return;
                    }
                  }
                }
              });
      await().until(() -> last.get() > 0);
      long taken = remove(as("admin"), membership);
      writer.join();
      assertThat(last.get()).isLessThan(taken);
    }
  }

  @Test
  void aCallThatBeganBeforeTheFirstRuleDoesNotGetPastIt() throws Exception {
    ChangeRetentionRequest.Builder request = ChangeRetentionRequest.newBuilder();
    request.getChangeBuilder().getReleaseHoldBuilder().setName("backup");
    early.write(request.build());
    early.halfClose();
    assertThatThrownBy(early::read).hasMessageContaining(Errors.RULES_CHANGED);
  }

  /** The test is the service here, so that the rules change between two of its steps. */
  @Test
  void whatAServiceProposesAfterItsCallerLostARightTakesNoEffect() {
    AccessRule membership = member("root", "deputy");
    add(as("admin"), List.of(membership));
    StoreServer server = cluster.server(1);
    LeaderHints leaders = new LeaderHints(cluster.members()::member);
    RowStateStore noRules = RowStateStore.inMemory(Head.initial(1, Horizon.Limits.SMALL));
    try (EventLoops loops = new EventLoops("test", 1);
        Outbound outbound = new Outbound(loops.timer(), Outbound.PATIENCE);
        Journal unruled = Journal.openWithoutThreads(noRules)) {
      RpcCall.Backend backend =
          new RpcCall.Backend(
              server.api(),
              new Authorizer(unruled, ShareSettings.NONE),
              leaders,
              new ReadPool(0, 1, outbound),
              new Replies(_ -> {}));
      BindableService service =
          new LeaseGrpc.LeaseImplBase() {
            @Override
            public void revoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeReply> reply) {
              RpcCall<LeaseRevokeReply> call = new RpcCall<>(backend, reply);
              remove(as("admin"), membership);
              new LeaseService(unruled, backend.access()).revoke(request, call);
            }
          };
      try (Listener listener =
          Listener.open(
              new Listener.Offer(
                  Listener.Callers.CLIENTS,
                  new HostPort("127.0.0.1", 0),
                  Encryption.NONE,
                  List.of(service.bindService()),
                  outbound::guard,
                  1_024),
              loops)) {
        ManagedChannel channel = loops.dial(listener.address(), 1_024);
        LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setLease(7).build();
        assertThatThrownBy(() -> LeaseGrpc.newBlockingStub(channel).revoke(revoke))
            .hasMessageContaining(Errors.RULES_CHANGED);
        channel.shutdownNow();
      }
    }
  }
}
