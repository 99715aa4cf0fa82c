package dev.ordinal.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.JournalRange;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.loop.IdleSkipping;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SimulatedStoreTest {

  private static final Key KEY = Key.of("key");
  private static final Duration TTL = Duration.ofSeconds(10);

  @AutoClose private final EventLoop loop = new EventLoop(1);
  private final SimulatedStore store = new SimulatedStore(loop);
  private final SimulatedProcess process = loop.process("program");
  private final OrdinalClient client = store.client(process);
  private final OrdinalClient other = store.client(loop.world());

  private Outcome commit(Operation operation) {
    return client.commit(Transaction.blind().operation(operation.asBlind()).build());
  }

  private Outcome put(String value) {
    return commit(Operation.put(KEY, Value.of(value)));
  }

  private void run(Duration time) {
    loop.runUntil(loop.now().plus(time), IdleSkipping.IN_STEPS);
  }

  private Lease putLeased() {
    Lease lease = client.lease(TTL);
    commit(Operation.put(KEY, Value.of("a"), Tenure.leased(lease))).orThrow();
    return lease;
  }

  @Test
  void blockingTransactionsInterleaveAndConflict() {
    put("").orThrow();
    var all =
        IntStream.range(0, 4)
            .mapToObj(_ ->
                client.transactAsync(view -> {
                  view.put(KEY, Value.of(view.get(KEY).orElseThrow().value().text() + "x"));
                  return true;
                }))
            .toList();
    assertThat(all.stream().mapToInt(each -> each.join().attempts()).sum()).isGreaterThan(4);
    assertThat(other.snapshot().get(KEY).orElseThrow().value().text()).isEqualTo("xxxx");
  }

  @Test
  void aCommitWhoseAnswerIsLostHappensOnce() {
    store.loseNextAnswer(process);
    assertThat(put("a").isCommitted()).isTrue();
    assertThat(store.lastOrder()).isEqualTo(1);

    store.loseNextAnswer(process, Duration.ofSeconds(20));
    assertThat(put("b")).isInstanceOf(Outcome.Unknown.class);
    assertThat(store.lastOrder()).isEqualTo(2);
  }

  @Test
  void aCommitWaitsForTheNextLeader() {
    Lease lease = putLeased();
    store.loseLeader(Duration.ofSeconds(3));
    assertThat(put("b").isCommitted()).isTrue();
    assertThat(loop.now()).isAfter(EventLoop.START.plusSeconds(3));
    assertThat(lease.isHeld()).isTrue();

    store.loseLeader(Duration.ofSeconds(30));
    run(Duration.ofSeconds(1));
    assertThat(put("c")).isInstanceOf(Outcome.NotAccepted.class);
  }

  @Test
  void aLateMirrorCatchesUp() {
    Mirror mirror = client.mirror(List.of(KEY));
    mirror.awaitLoaded().join();
    store.delayMirrors(process, Duration.ofMinutes(1));
    OrderId order = put("a").orThrow().order();
    assertThatThrownBy(() -> mirror.awaitOrder(order).get(59, TimeUnit.SECONDS))
        .isInstanceOf(TimeoutException.class);
    assertThat(mirror.awaitOrder(order).join().get(KEY)).isPresent();
  }

  @Test
  void aLeaseOutlastsSkippedTimeButNotItsProcess() {
    Lease lease = putLeased();
    run(Duration.ofDays(30));
    assertThat(lease.isHeld()).isTrue();
    process.kill();
    assertThat(other.snapshot().get(KEY)).isPresent();
    run(TTL.plusSeconds(2));
    assertThat(other.snapshot().get(KEY)).isEmpty();
  }

  @Test
  void theHolderOfAnExpiredLeaseLearnsOfItLater() {
    Lease lease = putLeased();
    store.expireLeases(process);
    assertThat(other.snapshot().get(KEY)).isEmpty();
    assertThat(lease.isHeld()).isTrue();
    assertThat(lease.lost().join()).contains("ended in the store");
  }

  @Test
  void aLeaseForATimeEndsInSkippedTime() {
    Lease lease = client.leaseFor(Duration.ofHours(5));
    commit(Operation.put(KEY, Value.of("a"), Tenure.leased(lease))).orThrow();
    run(Duration.ofMinutes(299));
    assertThat(other.snapshot().get(KEY)).isPresent();
    run(Duration.ofMinutes(2));
    assertThat(other.snapshot().get(KEY)).isEmpty();
  }

  @Test
  void aRowWithATimeToLiveEndsInSkippedTime() {
    commit(Operation.put(KEY, Value.of("a"), Tenure.limited(Duration.ofHours(5)))).orThrow();
    run(Duration.ofMinutes(299));
    assertThat(other.snapshot().get(KEY)).isPresent();
    run(Duration.ofMinutes(30));
    assertThat(other.snapshot().get(KEY)).isEmpty();
  }

  @Test
  void thePastHasVirtualTimes() {
    OrderId first = put("a").orThrow().order();
    run(Duration.ofDays(2));
    OrderId second = put("b").orThrow().order();
    assertThat(client.timeline().at(loop.now().minus(Duration.ofDays(1))).order()).isEqualTo(first);
    List<String> values = new ArrayList<>();
    client
        .admin()
        .read(
            new JournalRange(OrderId.NONE, second, List.of()),
            TTL,
            each ->
                values.add(
                    client
                        .snapshot(Consistency.at(each.order()))
                        .get(KEY)
                        .orElseThrow()
                        .value()
                        .text()));
    assertThat(values).containsExactly("a", "b");
    client.close();
  }

  @Test
  void whatItLacksIsRefused() {
    assertThatThrownBy(() -> client.admin().membership().list())
        .hasMessageContaining("use an embedded store");
  }

  @Test
  void aMirrorOfKeysGetsNoValues() {
    put("a").orThrow();
    Mirror mirror = client.mirrorKeys(List.of(KEY));

    assertThat(mirror.awaitLoaded().join().get(KEY).orElseThrow().hasContent()).isFalse();
    assertThat(
            mirror
                .awaitOrder(put("b").orThrow().order())
                .join()
                .get(KEY)
                .orElseThrow()
                .hasContent())
        .isFalse();
  }
}
