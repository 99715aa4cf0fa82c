package dev.ordinal.compatibility;

import static dev.ordinal.client.Condition.Comparison.EQUAL;
import static dev.ordinal.client.Condition.Comparison.GREATER;
import static dev.ordinal.client.Condition.Comparison.LESS;
import static dev.ordinal.client.Condition.Comparison.NOT_EQUAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Condition;
import dev.ordinal.client.ConditionalTransaction;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Evaluation;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.NotCommittedException;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Row;
import dev.ordinal.client.Step;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.server.testing.Requests;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Java client uses what feature level 0.3 adds to transactions, on real replicas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConditionalClientIT {
  private static final int REPLICAS = 3;
  private static final Value ONE = Value.of("1");
  private static final Value TWO = Value.of("2");

  private TestCluster cluster;
  private OrdinalClient client;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, REPLICAS);
    client = Store.connect(cluster.addresses());
    await().until(() -> evaluate(Step.when()).outcome().isCommitted());
  }

  @AfterAll
  void stop() {
    client.close();
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBranchTakesThenOrOtherwise(boolean unary) {
    Key key = Key.of("branch/" + unary);
    ConditionalTransaction once =
        ConditionalTransaction.of(
            Step.when(Condition.on(key).absent())
                .then(Step.put(key, ONE))
                .otherwise(Step.when(Condition.on(key).value(LESS, TWO))));
    try (OrdinalClient other = OrdinalClient.builder(cluster.addresses()).unary(unary).build()) {
      Evaluation first = other.evaluate(once);
      Evaluation second = other.evaluateAsync(once.withoutSession()).join();

      assertThat(first.succeeded()).isTrue();
      assertThat(first.changed()).isTrue();
      assertThat(second.succeeded()).isFalse();
      assertThat(second.changed()).isFalse();
      assertThat(second.path()).containsExactly(false, true);
      assertThat(second.order()).isEqualTo(first.order());
    }
  }

  @Test
  void everyPropertyCanBeComparedAndLeasesShowInRowsAndChanges() throws InterruptedException {
    Key key = Key.of("leased/a");
    try (Lease lease = client.lease(Duration.ofMinutes(1))) {
      OrderId created = evaluate(Step.put(key, ONE, Tenure.leased(lease))).order();
      OrderId modified = evaluate(Step.setValue(key, TWO)).order();
      Condition.Subject all = Condition.onEvery(KeyRange.prefix(Key.of("leased/")));
      Step check =
          Step.when(
              all.exists(),
              all.createdAt(EQUAL, created),
              all.modifiedAt(GREATER, created),
              all.writes(EQUAL, 2),
              all.lease(EQUAL, lease.id()),
              all.value(NOT_EQUAL, ONE));

      assertThat(evaluate(check).succeeded()).isTrue();
      assertThat(client.snapshot().get(key).orElseThrow().lease()).hasValue(lease.id());
      assertThat(Objects.requireNonNull(recordAfter(created).changes().getFirst().row()).lease())
          .hasValue(lease.id());
      evaluate(Step.setTenure(key, Tenure.forever()));
      assertThat(client.snapshot().get(key).orElseThrow())
          .matches(row -> row.lease().isEmpty() && !row.hasTimeToLive());
      assertThat(client.snapshot(Consistency.at(modified)).get(key).orElseThrow().lease())
          .hasValue(lease.id());
    }
    assertThat(client.snapshot().get(key).orElseThrow().value()).isEqualTo(TWO);
  }

  @Test
  void aWriteThatFailsRefusesTheWholeTransaction() {
    Key missing = Key.of("missing");
    Evaluation result = evaluate(Step.put(Key.of("refused"), ONE), Step.setValue(missing, ONE));

    assertThat(result.outcome())
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused ->
                assertThat(refused.refusals())
                    .extracting(Refusal::reason)
                    .containsExactly(new RefusalReason.GuardFailed(missing)));
    assertThatThrownBy(result::succeeded).isInstanceOf(NotCommittedException.class);
    assertThat(client.snapshot().get(Key.of("refused"))).isEmpty();
  }

  @Test
  void theLargestValuesReachEveryReplicaAndSubscriber() throws InterruptedException {
    byte[] bytes = new byte[Value.BYTES_MAX];
    new Random(1).nextBytes(bytes);
    Value largest = Value.of(bytes);
    List<Key> keys = List.of(Key.of("large/a"), Key.of("large/b"));
    Transaction.Builder both = Transaction.blind();
    keys.forEach(key -> both.put(key, largest));
    OrderId order = client.commit(both.build()).orThrow().order();
    Step[] keep =
        keys.stream().map(key -> Step.setTenure(key, Tenure.forever())).toArray(Step[]::new);

    assertThat(
            evaluate(Step.when(Condition.on(keys.getFirst()).value(EQUAL, largest)).then(keep))
                .changed())
        .isTrue();
    assertThat(recordAfter(order).changes())
        .allMatch(change -> Objects.requireNonNull(change.row()).lease().isEmpty());
    assertThat(client.snapshot().getAll(keys).values())
        .extracting(Row::value)
        .containsExactly(largest, largest);
    for (int node = 1; node <= REPLICAS; node++) {
      var read = ReadRequest.newBuilder().addKeys(Requests.bytes("large/b")).build();
      assertThat(cluster.stub(node).read(read).getRows(0).getValue())
          .isEqualTo(ByteString.copyFrom(bytes));
    }
  }

  @Test
  void theClientChecksLimitsBeforeItSends() {
    Step deepest = Step.delete(Key.of("deep"));
    for (int i = 0; i < ConditionalTransaction.DEPTH_MAX; i++) {
      deepest = Step.when().then(deepest);
    }
    assertThat(evaluate(deepest).path()).hasSize(ConditionalTransaction.DEPTH_MAX);
    Step deeper = Step.when().otherwise(deepest);
    assertThatThrownBy(() -> ConditionalTransaction.of(deeper)).hasMessageContaining("32 nested");
    assertThatThrownBy(ConditionalTransaction::of).hasMessageContaining("at least one step");
  }

  private Evaluation evaluate(Step... steps) {
    return client.evaluate(ConditionalTransaction.of(steps));
  }

  private JournalRecord recordAfter(OrderId order) throws InterruptedException {
    BlockingQueue<JournalRecord> records = new LinkedBlockingQueue<>();

    try (Subscription _ = client.subscribe(order, List.of(), records::add)) {
      return records.take();
    }
  }
}
