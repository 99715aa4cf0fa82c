package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import dev.ordinal.proto.store.v1.Alternative;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.Group;
import dev.ordinal.proto.store.v1.Guard;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.proto.store.v1.Transaction;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One client asks for everything and reads nothing, or many ask for it at once. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class UnreadAnswersIT {
  private static final long MIB = 1 << 20;
  private static final int VALUES = 12;

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final AtomicLong mostUnderWay = new AtomicLong();
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    for (int i = 0; i < VALUES; i++) {
      committed("big/" + i, "v".repeat((int) MIB / 2));
    }
  }

  @AfterEach
  void hangUp() {
    channels.forEach(ManagedChannel::shutdownNow);
    channels.clear();
    await().until(() -> underWay() < MIB);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private long underWay() {
    return cluster.server(1).outbound().bytes();
  }

  private void committed(String key, String value) {
    assertThat(cluster.stub(1).commit(commit(transaction(put(key, value)))).hasCommitted())
        .isTrue();
  }

  private ManagedChannel client() {
    HostPort address = cluster.server(1).address();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(address.host(), address.port())
            .usePlaintext()
            .flowControlWindow(65_535)
            .build();
    channels.add(channel);
    return channel;
  }

  /** Asks, and never takes an answer. */
  private static <Q extends Message, A> void ask(
      ManagedChannel client, MethodDescriptor<Q, A> method, Q request) {
    ClientCall<Q, A> call = client.newCall(method, CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    call.sendMessage(request);
    call.halfClose();
  }

  @Test
  void whoReadsNothingChangesNothingForOthers() {
    Iterator<SubscribeReply> watch =
        StoreGrpc.newBlockingStub(client())
            .subscribe(
                SubscribeRequest.newBuilder()
                    .addPrefixes(bytes("hello"))
                    .setInitialState(true)
                    .build());
    assertThat(watch.next().getState().getLast()).isTrue();

    ReadRequest page = ReadRequest.newBuilder().setRange(Range.getDefaultInstance()).build();
    SubscribeRequest state = SubscribeRequest.newBuilder().setInitialState(true).build();
    ManagedChannel deaf = client();
    for (int i = 0; i < 1_000; i++) {
      ask(deaf, StoreGrpc.getReadMethod(), page);
      ask(deaf, StoreGrpc.getSubscribeMethod(), state);
      ask(deaf, StoreGrpc.getReadStreamMethod(), page);
    }
    await().untilAsserted(() -> assertThat(underWay()).isGreaterThan(4 * MIB));

    committed("hello", "world");
    assertThat(watch.next().getRecords().getRecords(0).getEffects(0).getKey())
        .isEqualTo(bytes("hello"));
    assertThat(cluster.stub(1).read(page).getRowsCount()).isPositive();
    assertThat(loaded(client()).join()).isGreaterThan(VALUES);
    assertThat(underWay()).isLessThan(8 * MIB);
  }

  @Test
  void manyWhoLoadEverythingAtOnceTakeTurns() {
    mostUnderWay.set(0);
    List<CompletableFuture<Integer>> loads = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      loads.add(loaded(client()));
    }
    assertThat(loads).allSatisfy(load -> assertThat(load.join()).isGreaterThanOrEqualTo(VALUES));
    assertThat(mostUnderWay.get()).isBetween(1L, 15 * MIB);
  }

  @Test
  void outcomesWaitForTheirClientAndComeInMessagesThatItTakes() {
    Outcomes outcomes = new Outcomes();
    ClientCall<CommitFrame, CommitReplyFrame> call =
        client().newCall(StoreGrpc.getCommitStreamMethod(), CallOptions.DEFAULT);
    call.start(outcomes, new Metadata());
    CommitFrame.Builder frame = CommitFrame.newBuilder();
    for (int tag = 0; tag < 1_000; tag++) {
      frame.addTransactions(
          TaggedTransaction.newBuilder().setTag(tag).setTransaction(refused("k".repeat(4_000))));
    }
    call.sendMessage(frame.build());
    committed("meanwhile", "value");
    assertThat(outcomes.tags).isEmpty();

    call.request(Integer.MAX_VALUE);
    await().until(() -> outcomes.tags.size() == 1_000);
    assertThat(outcomes.tags).doesNotHaveDuplicates();
    int together = 100; // at least: those of a slot
    assertThat(outcomes.longest).isBetween(together * 4_000, (int) MIB + 100);
  }

  /** Its outcome is as long as its key. */
  private static Transaction refused(String key) {
    return Transaction.newBuilder()
        .addGroups(
            Group.newBuilder()
                .addGuards(Guard.newBuilder().setKey(bytes(key)).setExists(true))
                .addAlternatives(Alternative.newBuilder().addOperations(put(key, "value"))))
        .build();
  }

  private static final class Outcomes extends ClientCall.Listener<CommitReplyFrame> {
    private final List<Long> tags = new CopyOnWriteArrayList<>();
    private volatile int longest;

    @Override
    public void onMessage(CommitReplyFrame frame) {
      longest = Math.max(longest, frame.getSerializedSize());
      tags.addAll(frame.getOutcomesList().stream().map(TaggedOutcome::getTag).toList());
    }
  }

  /** Completed with the number of rows when {@code client} has loaded the whole state. */
  private CompletableFuture<Integer> loaded(ManagedChannel client) {
    CompletableFuture<Integer> loaded = new CompletableFuture<>();
    StoreGrpc.newStub(client)
        .subscribe(
            SubscribeRequest.newBuilder().setInitialState(true).build(),
            new StreamObserver<>() {
              private int rows;

              @Override
              public void onNext(SubscribeReply reply) {
                mostUnderWay.accumulateAndGet(underWay(), Math::max);
                rows += reply.getState().getRowsCount();
                if (reply.getState().getLast()) {
                  loaded.complete(rows);
                }
              }

              @Override
              public void onError(Throwable cause) {
                loaded.completeExceptionally(cause);
              }

              @Override
              public void onCompleted() {}
            });
    return loaded;
  }
}
