package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.feed.Feed;
import dev.ordinal.client.internal.feed.FeedMessage;
import dev.ordinal.client.internal.feed.RecordTail;
import dev.ordinal.client.internal.loop.ClientLoop;
import dev.ordinal.proto.store.v1.Deleted;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Progress;
import dev.ordinal.proto.store.v1.Record;
import dev.ordinal.proto.store.v1.Records;
import dev.ordinal.proto.store.v1.SnapshotRequired;
import dev.ordinal.proto.store.v1.SubscribeReply;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Records from an order ID on, across interruptions. */
class SubscribeTest {
  private static final RecordTail.Span FROM_FIVE =
      new RecordTail.Span(HistoryId.ANY, OrderId.of(5), null, false);

  private final ScriptedStore store = new ScriptedStore(new ModelJournal());
  private final OrdinalClient client = Patient.connect(List.of(store.address()));
  private final Collector collector = new Collector();

  @BeforeEach
  void subscribe() {
    client.subscribe(OrderId.of(5), List.of(), collector);
    await().until(() -> store.subscriptions().size() == 1);
  }

  @AfterEach
  void close() {
    client.close();
    store.close();
  }

  /** Keeps what is delivered. */
  private static final class Collector implements Subscription.Handler {
    private final List<Long> orders = new CopyOnWriteArrayList<>();
    private final CompletableFuture<OrdinalException> end = new CompletableFuture<>();
    private final CompletableFuture<Thread> thread = new CompletableFuture<>();
    private volatile long unwanted;

    @Override
    public void accept(JournalRecord record) {
      thread.complete(Thread.currentThread());
      if (record.order().value() == unwanted) {
        throw new IllegalStateException("a handler's own mistake, logged on purpose");
      }
      orders.add(record.order().value());
    }

    @Override
    public void onEnd(OrdinalException cause) {
      end.complete(cause);
    }
  }

  @Test
  void anOrderIdOfAnotherHistoryEndsTheSubscription() {
    Collector lost = new Collector();
    client.subscribe(new HistoryId(ModelJournal.HISTORY + 1), OrderId.of(5), List.of(), lost);
    await().until(() -> store.subscriptions().size() == 2);
    assertThat(store.subscriptions().get(1).getHistory()).isEqualTo(ModelJournal.HISTORY + 1);
    store.publish(
        SubscribeReply.newBuilder()
            .setHistory(ModelJournal.HISTORY)
            .setProgress(Progress.newBuilder().setOrder(5))
            .build());
    assertThat(lost.end.join()).hasMessageContaining("history");
    assertThat(collector.end).isNotDone();
  }

  @Test
  void aReplicaThatOnlyAcceptsConnectionsIsLeftForAnother() throws IOException {
    ClientLoop loop = new ClientLoop();
    try (ServerSocket mute = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      List<String> addresses = List.of("127.0.0.1:" + mute.getLocalPort(), store.address());
      Replicas replicas = new Replicas(loop, OrdinalClient.builder(addresses).settings(), 0);
      RecordTail tail =
          new RecordTail(loop, replicas, FROM_FIVE, List.of(), collector, ended -> {});
      tail.start();
      await().until(() -> store.subscriptions().size() == 2);
      tail.close();
      loop.run(replicas::closeWithLoop);
    } finally {
      loop.close();
    }
  }

  private void publish(long... orders) {
    store.publish(records(orders));
  }

  private static SubscribeReply records(long... orders) {
    Records.Builder records = Records.newBuilder();
    for (long order : orders) {
      records.addRecords(Record.newBuilder().setOrder(order));
    }
    return SubscribeReply.newBuilder().setHistory(7).setRecords(records).build();
  }

  @Test
  void itResumesAfterTheLastRecordOrProgressMark() {
    assertThat(store.subscriptions().get(0).getAfterOrder()).isEqualTo(5);
    publish(6, 7);
    store.publish(
        SubscribeReply.newBuilder()
            .setHistory(7)
            .setProgress(Progress.newBuilder().setOrder(9))
            .build());
    await().until(() -> collector.orders.size() == 2);
    store.dropSubscribers();
    await().until(() -> store.subscriptions().size() == 2);
    assertThat(store.subscriptions().get(1).getAfterOrder()).isEqualTo(9);
    publish(10);
    await().until(() -> collector.orders.size() == 3);
    assertThat(collector.orders).containsExactly(6L, 7L, 10L);
  }

  /** It deletes by range as many of the longest keys as one transaction may. */
  @Test
  void theLongestRecordIsReceived() {
    Record.Builder record = Record.newBuilder().setOrder(6);
    for (int i = 0; i < 4096; i++) {
      ByteString key = ByteString.copyFrom(ByteBuffer.allocate(4096).putInt(i).clear());
      record.addEffects(
          Effect.newBuilder()
              .setKey(key)
              .setDeleted(Deleted.getDefaultInstance())
              .setPriorOrder(5));
    }
    store.publish(
        SubscribeReply.newBuilder()
            .setHistory(7)
            .setRecords(Records.newBuilder().addRecords(record))
            .build());
    await().until(() -> !collector.orders.isEmpty() || store.subscriptions().size() > 1);
    assertThat(collector.orders).containsExactly(6L);
  }

  @Test
  void aRecordThatItsHandlerCouldNotTakeComesAgain() {
    collector.unwanted = 7;
    publish(6, 7, 8);
    await().until(() -> store.subscriptions().size() == 2);
    assertThat(store.subscriptions().get(1).getAfterOrder()).isEqualTo(6);
    collector.unwanted = 0;
    publish(7, 8);
    await().until(() -> collector.orders.size() == 3);
    assertThat(collector.orders).containsExactly(6L, 7L, 8L);
  }

  @Test
  void closedByItsHandlerItDeliversNothingMore() throws Exception {
    ClientLoop loop = new ClientLoop();
    Replicas replicas =
        new Replicas(loop, OrdinalClient.builder(List.of(store.address())).settings(), 0);
    CompletableFuture<Subscription> own = new CompletableFuture<>();
    Subscription.Handler handler =
        change -> {
          collector.accept(change);
          own.join().close();
        };
    RecordTail tail = new RecordTail(loop, replicas, FROM_FIVE, List.of(), handler, ended -> {});
    own.complete(tail);
    tail.accept(FeedMessage.decode(records(6, 7).toByteArray()));
    assertThat(collector.orders).containsExactly(6L);
    loop.close();
  }

  @Test
  void oneThatHasEndedKeepsNoThread() {
    publish(6);
    Thread own = collector.thread.join();
    refuseAndAwaitNextAttempt();
    store.dropSubscribers(Status.PERMISSION_DENIED.asRuntimeException());
    assertThat(collector.end.join().kind()).isEqualTo(OrdinalException.Kind.REFUSED);
    await().until(() -> !own.isAlive());
  }

  @Test
  void oneRefusalAtATimeDoesNotEndIt() {
    for (long order = 6; order <= 7; order++) {
      refuseAndAwaitNextAttempt();
      publish(order);
      long last = order;
      await().until(() -> collector.orders.contains(last));
    }
    assertThat(collector.end).isNotDone();
  }

  private void refuseAndAwaitNextAttempt() {
    int attempts = store.subscriptions().size();
    store.dropSubscribers(Status.PERMISSION_DENIED.asRuntimeException());
    await().until(() -> store.subscriptions().size() > attempts);
  }

  @Test
  void recordsThatAreGoneEndItWithTheReason() {
    store.publish(
        SubscribeReply.newBuilder()
            .setSnapshotRequired(SnapshotRequired.newBuilder().setFloor(50).setCurrentOrder(99))
            .build());
    OrdinalException cause = collector.end.join();
    assertThat(cause.kind()).isEqualTo(OrdinalException.Kind.OUT_OF_RANGE);
    assertThat(cause)
        .hasMessage(
            "the records after order ID 5 are no longer retained: those after 50 to 99 are");
    assertThat(cause.retained()).contains(new RetainedRange(OrderId.of(50), OrderId.of(99)));
  }

  @Test
  void aRangeAsksForItsEndAlsoWhenItResumesAndIgnoresWhatFollowsIt() {
    List<Long> read = new CopyOnWriteArrayList<>();
    JournalRange range = new JournalRange(OrderId.of(5), OrderId.of(7), List.of());
    CompletableFuture<Void> reading =
        CompletableFuture.runAsync(
            () ->
                client
                    .admin()
                    .read(range, Duration.ofMinutes(1), record -> read.add(record.order().value())),
            work -> new Thread(work).start());
    await().until(() -> store.subscriptions().size() == 2);
    publish(6);
    await().until(() -> read.size() == 1);
    store.dropSubscribers();
    await().until(() -> store.subscriptions().size() == 4);
    publish(7, 8);
    reading.join();

    assertThat(read).containsExactly(6L, 7L);
    assertThat(store.subscriptions())
        .filteredOn(request -> request.getThroughOrder() == 7)
        .extracting(SubscribeRequest::getAfterOrder)
        .containsExactly(5L, 6L);
  }

  @Test
  void oneWithAnEndClosesItselfThere() throws Exception {
    ClientLoop loop = new ClientLoop();
    Replicas replicas =
        new Replicas(loop, OrdinalClient.builder(List.of(store.address())).settings(), 0);
    List<Feed.Follower> closed = new CopyOnWriteArrayList<>();
    RecordTail.Span span = new RecordTail.Span(HistoryId.ANY, OrderId.of(5), OrderId.of(7), false);
    RecordTail tail = new RecordTail(loop, replicas, span, List.of(), collector, closed::add);
    tail.accept(FeedMessage.decode(records(6).toByteArray()));
    assertThat(closed).isEmpty();
    tail.accept(FeedMessage.decode(records(7).toByteArray()));
    assertThat(closed).containsExactly(tail);
    loop.close();
  }
}
