package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Following the journal, on any replica. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SubscribeTest {
  private final Context.CancellableContext calls = Context.current().withCancellation();
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 3);
  }

  @AfterEach
  void cancelNothing() {
    cluster.requireHealthy();
  }

  @AfterAll
  void stop() {
    calls.cancel(null);
    cluster.close();
  }

  @Test
  void theStateComesFirstAndThenEveryRecordAfterIt() {
    committed("list/a", "1");
    long second = committed("list/b", "2");
    int follower = cluster.aFollower();
    // The state is the one that this replica has: it may be behind the commit.
    await().until(() -> cluster.status(follower).getCurrentOrder() >= second);
    Told told =
        subscribe(
            follower,
            SubscribeRequest.newBuilder().addPrefixes(bytes("list/")).setInitialState(true));
    await().until(() -> told.stateComplete());
    assertThat(told.rows()).containsExactly("list/a", "list/b");

    long next = committed("list/c", "3");
    await().until(() -> told.records().stream().anyMatch(each -> each.getOrder() == next));
    assertThat(told.records().getFirst().getOrder()).isGreaterThan(told.stateOrder());
  }

  @Test
  void aSubscriberResumesWithoutAGapOnAnotherReplica() {
    long first = committed("gap/0", "value");
    for (int i = 1; i <= 40; i++) {
      committed("gap/" + i, "value");
    }
    Told before =
        subscribe(cluster.awaitLeader(), SubscribeRequest.newBuilder().setAfterOrder(first));
    await().until(() -> before.records().size() >= 10);
    long last = before.records().get(9).getOrder();
    assertThat(last).isEqualTo(first + 10);

    Told after = subscribe(cluster.aFollower(), SubscribeRequest.newBuilder().setAfterOrder(last));
    await().until(() -> after.records().size() >= 30);
    assertThat(after.records().subList(0, 30))
        .extracting(Record::getOrder)
        .containsExactlyElementsOf(LongStream.rangeClosed(last + 1, last + 30).boxed().toList());
  }

  @Test
  void aSubscriberThatAllowsADelayGetsEveryRecordAndTheLastProgress() {
    long start = committed("later/0", "value");
    Told told =
        subscribe(
            cluster.awaitLeader(),
            SubscribeRequest.newBuilder()
                .setAfterOrder(start)
                .setBatchMillis(200)
                .addPrefixes(bytes("later/")));
    List<Long> orders = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      orders.add(committed("later/" + i, "value"));
    }
    long last = committed("other", "value");
    await().until(() -> told.progress() >= last);
    assertThat(told.records()).extracting(Record::getOrder).isEqualTo(orders);
  }

  @Test
  void aStreamWithAnEndStopsThereWithARecordOrWithProgress() {
    long start = committed("ends/0", "value");
    long wanted = committed("ends/1", "value");
    long other = committed("other", "value");
    long _ = committed("ends/2", "value");
    for (long through : List.of(wanted, other)) {
      Told told =
          subscribe(
              cluster.awaitLeader(),
              SubscribeRequest.newBuilder()
                  .setAfterOrder(start)
                  .setThroughOrder(through)
                  .addPrefixes(bytes("ends/")));

      assertThat(told.awaitEnd()).isEqualTo(Status.OK);
      assertThat(told.records()).extracting(Record::getOrder).containsExactly(wanted);
      assertThat(told.progress()).isEqualTo(through == wanted ? 0 : other);
    }
  }

  @Test
  void anEndInTheFutureIsAwaited() {
    long start = committed("ahead/0", "value");
    Told told =
        subscribe(
            cluster.awaitLeader(),
            SubscribeRequest.newBuilder().setAfterOrder(start).setThroughOrder(start + 2));
    long _ = committed("ahead/1", "value");
    await().until(() -> !told.records().isEmpty());
    long _ = committed("ahead/2", "value");
    long _ = committed("ahead/3", "value");

    assertThat(told.awaitEnd()).isEqualTo(Status.OK);
    assertThat(told.records()).extracting(Record::getOrder).containsExactly(start + 1, start + 2);
  }

  @Test
  void anEndThatCannotBeReachedIsRefused() {
    for (SubscribeRequest.Builder request :
        List.of(
            SubscribeRequest.newBuilder().setAfterOrder(1).setThroughOrder(1),
            SubscribeRequest.newBuilder().setThroughOrder(-1),
            SubscribeRequest.newBuilder().setInitialState(true).setThroughOrder(1))) {
      Status end = subscribe(cluster.awaitLeader(), request).awaitEnd();

      assertThat(end.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
      assertThat(end.getDescription()).contains("through_order");
    }
  }

  @Test
  void aWatchOfPoolsCannotResume() {
    SubscribeRequest.Builder request = SubscribeRequest.newBuilder().setPoolDelayMillis(0);

    Status end = subscribe(cluster.awaitLeader(), request.setAfterOrder(1)).awaitEnd();

    assertThat(end.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    assertThat(end.getDescription()).contains("pool_delay_millis needs initial_state");
  }

  @Test
  void whatDoesNotConcernASubscriberIsOnlyProgress() {
    long start = committed("mine/0", "value");
    Told told =
        subscribe(
            cluster.awaitLeader(),
            SubscribeRequest.newBuilder()
                .setAfterOrder(start)
                .setKeysOnly(true)
                .addPrefixes(bytes("mine/")));
    long others = committed("other", "value");
    await().until(() -> told.progress() >= others);
    assertThat(told.records()).isEmpty();

    committed("mine/1", "value");
    await().until(() -> told.records().size() == 1);
    assertThat(told.records().getFirst().getEffects(0).getKey()).isEqualTo(bytes("mine/1"));
    assertThat(told.records().getFirst().getEffects(0).hasValue()).isFalse();
  }

  @Test
  void oneReplicaTellsAThousandSubscribersEveryRecordInOrder() {
    long start = committed("crowd/0", "value");
    int follower = cluster.aFollower();
    await().until(() -> cluster.status(follower).getCurrentOrder() >= start);
    SubscribeRequest.Builder request =
        SubscribeRequest.newBuilder().setAfterOrder(start).addPrefixes(bytes("crowd/"));
    try (Context.CancellableContext crowd = calls.withCancellation()) {
      List<Told> all =
          Stream.generate(() -> subscribe(crowd, follower, request)).limit(1_000).toList();

      List<Long> orders =
          IntStream.rangeClosed(1, 20).mapToObj(i -> committed("crowd/" + i, "value")).toList();

      await().until(() -> all.stream().allMatch(told -> told.records().size() >= orders.size()));
      assertThat(all)
          .allSatisfy(
              told -> assertThat(told.records()).extracting(Record::getOrder).isEqualTo(orders));
    }
  }

  private long committed(String key, String value) {
    return cluster
        .stub(cluster.awaitLeader())
        .commit(commit(transaction(put(key, value))))
        .getCommitted()
        .getOrder();
  }

  private Told subscribe(int node, SubscribeRequest.Builder request) {
    return subscribe(calls, node, request);
  }

  private Told subscribe(Context context, int node, SubscribeRequest.Builder request) {
    Told told = new Told();
    context.run(() -> StoreGrpc.newStub(cluster.channel(node)).subscribe(request.build(), told));
    return told;
  }

  /** What a subscriber was told so far. */
  private static final class Told implements StreamObserver<SubscribeReply> {
    private final List<SubscribeReply> replies = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Status> end = new CompletableFuture<>();

    Status awaitEnd() {
      await().until(end::isDone);
      return end.join();
    }

    List<Record> records() {
      return replies.stream().flatMap(r -> r.getRecords().getRecordsList().stream()).toList();
    }

    List<String> rows() {
      return replies.stream()
          .flatMap(reply -> reply.getState().getRowsList().stream())
          .map(row -> row.getKey().toStringUtf8())
          .toList();
    }

    boolean stateComplete() {
      return replies.stream().anyMatch(reply -> reply.getState().getLast());
    }

    long stateOrder() {
      return replies.getFirst().getState().getOrder();
    }

    long progress() {
      return replies.stream().mapToLong(reply -> reply.getProgress().getOrder()).max().orElse(0);
    }

    @Override
    public void onNext(SubscribeReply reply) {
      replies.add(reply);
    }

    @Override
    public void onError(Throwable cause) {
      end.complete(Status.fromThrowable(cause));
    }

    @Override
    public void onCompleted() {
      end.complete(Status.OK);
    }
  }
}
