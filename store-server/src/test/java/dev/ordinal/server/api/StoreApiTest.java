package dev.ordinal.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.feed.FeedEvent;
import dev.ordinal.journal.feed.Selection;
import dev.ordinal.journal.feed.Subscription;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.Command;
import dev.ordinal.server.backlog.Sender;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.commit.PendingCommit;
import dev.ordinal.server.commit.TransactionBatch;
import dev.ordinal.server.error.ErrorReason;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.read.ReadCallback;
import dev.ordinal.server.read.ReadConsistency;
import dev.ordinal.server.read.ReadDeadline;
import dev.ordinal.server.replica.ReplyBatch;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What a protocol other than gRPC can do with the store. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoreApiTest {
  private TestCluster cluster;
  private StoreApi store;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    store = cluster.server(1).api();
    await().until(() -> store.status().consensus().role() == ReplicaView.Role.LEADER);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void aSubmittedPutIsReadAndReachesASubscriber() {
    Key key = Key.of("one");
    try (Subscription watch =
        store.subscribe(
            Selection.under(List.of(key)), OptionalLong.of(store.lastOrder()), () -> {})) {
      Result put = new Result();
      store.submit(null, put("one"), put);
      long order = put.order();

      CompletableFuture<Long> readable = new CompletableFuture<>();
      store.read(
          ReadConsistency.LINEARIZABLE,
          0,
          ReadDeadline.after(Duration.ofMinutes(1)),
          new ReadCallback(readable::complete, readable::completeExceptionally));
      assertThat(store.snapshots().get(key, readable.join()))
          .extracting(Version::order)
          .isEqualTo(order);
      assertThat(store.status().head().order().order()).isEqualTo(order);
      assertThat(watch.next())
          .isInstanceOfSatisfying(
              FeedEvent.Records.class,
              event ->
                  assertThat(event.records())
                      .extracting(JournalRecord::order)
                      .containsExactly(order));
    }
  }

  @Test
  void aRejectedTransactionOfABatchDoesNotAffectTheOthers() {
    Result first = new Result();
    Result rejected = new Result();
    Result last = new Result();
    TransactionBatch batch = store.batch(null, ReplyBatch.NONE);
    batch.add(put("first"), first);
    batch.add(put(Reserved.RULE_PREFIX + "enforced"), rejected);
    batch.add(put("last"), last);
    batch.submit();

    assertThat(rejected.value.join())
        .isInstanceOfSatisfying(
            RequestFailure.class,
            failure -> assertThat(failure.reason()).isEqualTo(ErrorReason.DENIED));
    assertThat(last.order()).isEqualTo(first.order() + 1);
  }

  private static Payload put(String key) {
    Transaction put =
        Transaction.blind(List.of(new Operation.Put(Key.of(key), Value.of("v"), true)));
    return Payload.wrap(
        Command.newBuilder().setTransaction(CommandEncoder.encode(put)).build().toByteArray());
  }

  private static final class Result extends PendingCommit {
    final CompletableFuture<Object> value = new CompletableFuture<>();

    long order() {
      return ((Outcome.Committed) value.join()).order();
    }

    @Override
    protected Waiter waiter() {
      return Waiter.within(new Sender("", 1), System.nanoTime());
    }

    @Override
    protected void onOutcome(Outcome outcome) {
      value.complete(outcome);
    }

    @Override
    protected void onRejected(RequestFailure failure) {
      value.complete(failure);
    }

    @Override
    protected void onNoOutcome(RequestAnswer answer) {
      value.complete(answer);
    }
  }
}
