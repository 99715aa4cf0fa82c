package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.client.internal.wire.PoolText;
import dev.ordinal.client.internal.wire.Utf8;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.PoolDefinition;
import dev.ordinal.proto.store.v1.PoolUpdate;
import dev.ordinal.proto.store.v1.SubscribeReply;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A watch of pools shows only complete states, whatever its replicas send. */
class PoolWatchTest {
  private static final Key A = Key.of("node/a");
  private static final Key B = Key.of("node/b");

  private final ScriptedStore store = new ScriptedStore(new ModelJournal());
  private final OrdinalClient client = Patient.connect(List.of(store.address()));
  private final PoolWatch watch = client.watchPools(List.of(Key.of("node/")));
  private PoolWatch.View first;

  @BeforeEach
  void load() {
    awaitSubscriptions(1);
    publish(update(0, 1, 3).addDefinitions(pool(0, B)));
    publish(update(1, 0, 0).addDefinitions(pool(1, A)).setOrder(10));
    first = viewAt(0);
  }

  @AfterEach
  void close() {
    client.close();
    store.close();
  }

  private void awaitSubscriptions(int count) {
    await().until(() -> store.subscriptions().size() >= count);
  }

  private PoolWatch.View viewAt(long order) {
    return watch.awaitOrder(OrderId.of(order)).join();
  }

  private static SubscribeReply.Builder reply() {
    return SubscribeReply.newBuilder().setHistory(ModelJournal.HISTORY);
  }

  private void publish(PoolUpdate.Builder update) {
    store.publish(reply().setPools(update).build());
  }

  private static PoolUpdate.Builder update(long number, long allocations, long cpu) {
    return PoolUpdate.newBuilder().addAllUses(List.of(number, allocations, cpu));
  }

  private static PoolDefinition.Builder pool(int number, Key key) {
    return vacant(number).setKey(key.bytes()).addDimensions("cpu").addCapacities(8);
  }

  private static PoolDefinition.Builder vacant(int number) {
    return PoolDefinition.newBuilder().setNumber(number);
  }

  private static Pool using(long cpu, long allocations) {
    return PoolText.parse(Value.of("cpu=%d/8 allocations=%d".formatted(cpu, allocations)));
  }

  @Test
  void theFirstViewHasAllPagesInTheOrderOfKeys() {
    assertThat(first.order()).isEqualTo(OrderId.of(10));
    assertThat(first.pools())
        .hasToString("{node/a=cpu=0/8 allocations=0, node/b=cpu=3/8 allocations=1}")
        .doesNotContainKey(Key.of("node/c"));
    assertThatThrownBy(first.pools()::clear).isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void aViewStaysAsItIsAndALaterOneTellsWhatHasChanged() {
    publish(update(1, 1, 2).setOrder(12));

    assertThat(viewAt(11).changesSince(first))
        .containsExactly(new PoolWatch.Change(A, using(0, 0), using(2, 1)));
    assertThat(first.pools()).containsEntry(A, using(0, 0));
  }

  @Test
  void theChangesBetweenAnyTwoViewsAreAscendingByKey() {
    publish(update(0, 2, 5).setOrder(11));
    PoolWatch.View second = viewAt(11);
    publish(update(1, 1, 2).setOrder(12));
    PoolWatch.View third = viewAt(12);
    publish(PoolUpdate.newBuilder().setOrder(13));
    PoolWatch.Change ofA = new PoolWatch.Change(A, using(0, 0), using(2, 1));

    assertThat(viewAt(13).changesSince(third)).isEmpty();
    assertThat(viewAt(13).changesSince(second)).containsExactly(ofA);
    assertThat(viewAt(13).changesSince(first))
        .containsExactly(ofA, new PoolWatch.Change(B, using(3, 1), using(5, 2)));
    assertThat(second.changesSince(third))
        .containsExactly(new PoolWatch.Change(A, using(2, 1), using(0, 0)));
  }

  @Test
  void aPoolMayTakeTheNumberOfADeletedOne() {
    publish(update(1, 0, 0).addDefinitions(vacant(0)).addDefinitions(pool(1, B)).setOrder(11));

    assertThat(viewAt(11).changesSince(first))
        .containsExactly(
            new PoolWatch.Change(A, using(0, 0), null),
            new PoolWatch.Change(B, using(3, 1), using(0, 0)));
  }

  @Test
  void aPoolWhoseUseExceedsItsCapacityIsFull() {
    publish(update(0, 2, 11).setOrder(11));

    Pool pool = Objects.requireNonNull(viewAt(11).pools().get(B));
    assertThat(pool.used()).isEqualTo(Amounts.of("cpu", 11));
    assertThat(pool.free()).isEqualTo(Amounts.NONE);
    assertThat(pool.fits(Amounts.of("cpu", 1))).isFalse();
  }

  @Test
  void anOlderReplicaSendsRowsAndRecordsInstead() {
    store.dropSubscribers();
    awaitSubscriptions(2);
    SubscribeReply.Builder rows = reply();
    var state = rows.getStateBuilder().setOrder(11).setLast(true);
    state.addRowsBuilder().setKey(Key.of("node/0").bytes()).setModifiedAt(2);
    state.addRowsBuilder().setKey(B.bytes()).setModifiedAt(5).setIsPool(true).setValue(text(3));
    store.publish(rows.build());
    PoolWatch.View loaded = viewAt(11);
    SubscribeReply.Builder records = reply();
    Effect.Builder effect =
        records.getRecordsBuilder().addRecordsBuilder().setOrder(12).addEffectsBuilder();
    effect.setKey(B.bytes()).setPriorOrder(5).setIsPool(true).setValue(text(4));
    store.publish(records.build());

    assertThat(loaded.pools()).containsOnlyKeys(B).hasSize(1);
    assertThat(loaded.pools().get(Key.of("node/0"))).isNull();
    assertThat(loaded.changesSince(first))
        .containsExactly(new PoolWatch.Change(A, using(0, 0), null));
    assertThat(viewAt(12).changesSince(loaded))
        .containsExactly(new PoolWatch.Change(B, using(3, 1), using(4, 1)));
  }

  private static ByteString text(long cpu) {
    return Utf8.of(using(cpu, 1).toString());
  }

  @Test
  void aReplicaThatLagsDoesNotTakeTheViewBack() {
    store.dropSubscribers();
    awaitSubscriptions(2);
    publish(update(0, 0, 0).addDefinitions(pool(0, A)).setOrder(9));
    publish(update(7, 0, 0).setOrder(11)); // It fits no definition, and so ends the stream.
    awaitSubscriptions(3);

    assertThat(watch.view()).isSameAs(first);
  }

  @Test
  void aRestoredStoreMayTakeTheViewBack() {
    store.dropSubscribers();
    awaitSubscriptions(2);
    store.publish(reply().setHistory(99).setPools(PoolUpdate.newBuilder().setOrder(3)).build());

    await().until(() -> watch.view().history().equals(new HistoryId(99)));
    assertThat(watch.view().order()).isEqualTo(OrderId.of(3));
    assertThat(watch.view().pools()).isEmpty();
  }

  @Test
  void noWaitEndsWithAViewFromBeforeARestore() {
    store.dropSubscribers();
    awaitSubscriptions(2);
    store.publish(reply().setHistory(99).setPools(PoolUpdate.newBuilder()).build());
    await().until(this::hasToWait);

    CompletableFuture<PoolWatch.View> wait = watch.awaitOrder(OrderId.of(3));
    store.publish(reply().setHistory(99).setPools(PoolUpdate.newBuilder().setOrder(3)).build());

    assertThat(wait.join().history()).isEqualTo(new HistoryId(99));
  }

  /** A wait begins on the event loop, which has run it by the end of a later read. */
  private boolean hasToWait() {
    CompletableFuture<PoolWatch.View> wait = watch.awaitOrder(OrderId.of(3));
    var _ = client.snapshot().order();
    return wait.cancel(false);
  }

  @Test
  void aWaitDoesNotLeaveAWorkingReplicaForOneThatHasNeverAnswered() {
    ScriptedStore dead = new ScriptedStore(new ModelJournal());
    List<String> addresses = List.of(dead.address(), store.address());
    dead.close();
    try (OrdinalClient reader = Patient.connect(addresses)) {
      PoolWatch onlyWatching = reader.watchPools(List.of(Key.of("node/")));
      awaitSubscriptions(2);
      for (long order = 11; order <= 12; order++) {
        CompletableFuture<PoolWatch.View> wait = onlyWatching.awaitOrder(OrderId.of(order));
        publish(PoolUpdate.newBuilder().setOrder(order));
        await().until(wait::isDone);
      }

      assertThat(store.subscriptions()).hasSize(2);
    }
  }

  @Test
  void closingFailsTheWaitsAndLeavesTheClientRunning() {
    CompletableFuture<PoolWatch.View> later = watch.awaitOrder(OrderId.of(11));
    watch.close();

    assertThatThrownBy(later::join).hasMessageContaining("the watch is closed");
    assertThatThrownBy(watch.awaitCurrent()::join).hasMessageContaining("the watch is closed");
    assertThat(client.commit(Transaction.blind().delete(A).build()).isCommitted()).isTrue();
  }

  @Test
  void aDelayBeyondASecondIsRefused() {
    assertThatThrownBy(() -> client.watchPools(List.of(), Duration.ofSeconds(2)))
        .hasMessage("the delay must be from 0 to 1 s, was PT2S");
  }
}
