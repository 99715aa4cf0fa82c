package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.proto.store.v1.Progress;
import dev.ordinal.proto.store.v1.ReadReply;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.SubscribeReply;
import io.grpc.Context;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica whose connection works, but that says nothing, or answers late. */
@Tag("store")
class SilentReplicaIT {
  private final ModelJournal journal = new ModelJournal();
  private final ScriptedStore store = new ScriptedStore(journal);
  private final OrdinalClient client = Patient.builder(List.of(store.address())).build();

  @AfterEach
  void close() {
    client.close();
    store.close();
  }

  @Test
  void aStreamWhoseHeartbeatsStopIsResumedWithoutAGap() {
    CompletableFuture<OrderId> progress = subscribe();
    store.stopHeartbeats();
    store.publish(
        SubscribeReply.newBuilder().setProgress(Progress.newBuilder().setOrder(7)).build());
    assertThat(progress.join()).isEqualTo(OrderId.of(7));

    await().until(() -> store.subscriptions().size() > 1);
    assertThat(store.subscriptions().get(1).getAfterOrder()).isEqualTo(7);
  }

  @Test
  void aCallThatAlwaysNeedsMoreThanTheUsualAttemptGetsMoreTime() {
    store.readBy(read -> {
      Context call = Context.current();
      if (call.getDeadline().timeRemaining(TimeUnit.SECONDS) < 4) {
        CountDownLatch givenUp = new CountDownLatch(1);
        call.addListener(ended -> givenUp.countDown(), Runnable::run);
        Uninterruptibles.awaitUninterruptibly(givenUp);
      }
      return journal.read(read);
    });
    assertThat(client.snapshot().get(Key.of("absent"))).isEmpty();
  }

  @Test
  void aSilentLeaderIsLeftBeforeItsTimeoutOnceAnotherReplicaLeads() {
    CompletableFuture<Long> millisLeft = new CompletableFuture<>();
    Context.CancellationListener noteEnd =
        call -> millisLeft.complete(call.getDeadline().timeRemaining(TimeUnit.MILLISECONDS));
    Function<ReadRequest, ReadReply> silentOnce =
        read -> {
          Context.current().addListener(noteEnd, Runnable::run);
          var _ = millisLeft.join();
          return journal.read(read);
        };
    try (ScriptedStore other = new ScriptedStore(journal)) {
      List<String> members = List.of(store.address(), other.address());
      try (OrdinalClient both = Patient.builder(members).build()) {
        // It connects first, because an attempt without a connection is short anyway.
        readAtLeader(both);
        for (ScriptedStore each : List.of(store, other)) {
          each.tellMembers(members);
          each.readBy(silentOnce);
        }
        readAtLeader(both);
      }
    }
    assertThat(millisLeft.join()).as("the attempt was cancelled, not expired").isGreaterThan(100);
  }

  private static void readAtLeader(OrdinalClient client) {
    var _ = client.transact(transaction -> transaction.get(Key.of("absent")));
  }

  private CompletableFuture<OrderId> subscribe() {
    CompletableFuture<OrderId> progress = new CompletableFuture<>();
    client.subscribe(
        OrderId.of(5),
        List.of(),
        new Subscription.Handler() {
          @Override
          public void accept(JournalRecord record) {}

          @Override
          public void onProgress(OrderId order) {
            progress.complete(order);
          }
        });
    await().until(() -> !store.subscriptions().isEmpty());
    return progress;
  }
}
