package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation.Put;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.Delete;
import dev.ordinal.proto.store.v1.LeaseGrantRequest;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.Operation;
import dev.ordinal.proto.store.v1.Range;
import dev.ordinal.proto.store.v1.ReadRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import dev.ordinal.proto.store.v1.TaggedTransaction;
import dev.ordinal.server.testing.AccessChanges;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.server.testing.TokenMint;
import io.grpc.Channel;
import io.grpc.StatusException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No transaction changes the store's own keys, with rules on or off, whoever sends it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoreKeysTest {
  private static final String RULE = "ordinal.access/rule/member/root/admin";
  private static final long LEASE = 7;

  private final TokenMint mint = new TokenMint("first");
  private TestCluster cluster;
  private Channel admin;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
    assertThatThrownBy(() -> cluster.stub(1).commit(commit(transaction(put(RULE, "")))))
        .as("before the first rule")
        .hasMessageContaining("belong to the store");
    AccessChanges.add(cluster.channel(1), List.of(mint.rule()));
    admin = mint.as("admin", cluster.channel(1));
    AccessChanges.add(admin, AccessChanges.administeredBy("admin"));
    var grant = LeaseGrantRequest.newBuilder().setLease(LEASE).setTtlMillis(3_600_000);
    var _ = LeaseGrpc.newBlockingStub(admin).grant(grant.build());
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private void enforce(boolean on) {
    long _ =
        on
            ? AccessChanges.add(admin, List.of(AccessChanges.ENFORCED))
            : AccessChanges.remove(admin, AccessChanges.ENFORCED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void everyKindOfWriteIsRefused(boolean on) throws Exception {
    enforce(on);
    List<Operation.Builder> writes =
        Stream.generate(() -> Operation.newBuilder().setKey(bytes(RULE))).limit(8).toList();
    writes.get(0).getPutBuilder().setValue(bytes("1"));
    writes.get(1).getPutBuilder().setLease(LEASE);
    writes.get(2).getPutBuilder().setTtlMillis(1);
    writes.get(3).setDelete(Delete.getDefaultInstance());
    writes.get(4).getDeleteRangeBuilder().setEnd(bytes("ordinal.access0"));
    writes.get(5).getAddBuilder().setDelta(1);
    writes.get(6).getClaimBuilder().setDelta(1).setLease(LEASE);
    writes.get(7).getCreateCounterBuilder().setHigh(1);
    for (Operation.Builder write : writes) {
      assertThatThrownBy(() -> commitAlone(write.build()))
          .hasMessageContaining("belong to the store");
      assertThat(commitOnStream(write.build()).getNotAccepted().getMessage())
          .contains("belong to the store");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRangeDeletionSkipsThem(boolean on) throws Exception {
    enforce(on);
    commitAlone(deleteRange("", ""));
    List<String> own = keys();
    assertThat(own).contains(RULE).anyMatch(key -> key.startsWith("ordinal.access/lease/"));

    commitAlone(put("a", ""), put("ordinal.access", ""), put("ordinal.access0", ""), put("z", ""));
    commitAlone(deleteRange("b", RULE + "x"));
    assertThat(keys())
        .containsAll(own)
        .contains("a", "ordinal.access0")
        .doesNotContain("ordinal.access");
    commitAlone(deleteRange(RULE, "y"));
    assertThat(keys()).containsAll(own).contains("a", "z").doesNotContain("ordinal.access0");
    assertThat(commitOnStream(deleteRange("", "")).getOutcome().hasCommitted()).isTrue();
    assertThat(keys()).isEqualTo(own);
  }

  @Test
  void aRangeDeletionThatSkipsThemStillMeetsItsConflicts() {
    long before = commitAlone(put("a", "1"));
    long after = commitAlone(put("z", "1"));
    var stale = transaction(deleteRange("", "")).setReadOrder(before);
    stale.setHistory(cluster.server(1).replica().journal().head().history());
    assertThatThrownBy(() -> StoreGrpc.newBlockingStub(admin).commit(commit(stale)))
        .hasMessageContaining("ABORTED");

    stale.getGroupsBuilder(0).addReadRangesBuilder().setAt(after);
    assertThat(StoreGrpc.newBlockingStub(admin).commit(commit(stale)).hasCommitted()).isTrue();
  }

  /** Version 0.2 let clients write such rows while the rules were off. */
  @Test
  void aRowThatIsNoRuleAmongTheRulesStopsNobody() {
    String key = Reserved.RULE_PREFIX + "nonsense";
    Transaction write = Transaction.blind(List.of(new Put(Key.of(key), Value.of("1"), true)));
    Command command = new Command.Submit(write, Command.Submit.BY_THE_STORE);
    cluster.server(1).api().submitInternal(command, _ -> {}, _ -> {});
    await().until(() -> keys().contains(key));
    assertThat(commitAlone(put("after", "1"))).isPositive();
  }

  private static Operation deleteRange(String start, String end) {
    Operation.Builder operation = Operation.newBuilder().setKey(bytes(start));
    operation.getDeleteRangeBuilder().setEnd(bytes(end));
    return operation.build();
  }

  private long commitAlone(Operation... operations) {
    return StoreGrpc.newBlockingStub(admin)
        .commit(commit(transaction(operations)))
        .getCommitted()
        .getOrder();
  }

  private TaggedOutcome commitOnStream(Operation operation)
      throws InterruptedException, StatusException {
    var stream = StoreGrpc.newBlockingV2Stub(admin).commitStream();
    var tagged = TaggedTransaction.newBuilder().setTag(1).setTransaction(transaction(operation));
    stream.write(CommitFrame.newBuilder().addTransactions(tagged).build());
    stream.halfClose();
    assertThat(stream.read())
        .extracting(CommitReplyFrame::getOutcomesCount)
        .as("the credit")
        .isEqualTo(0);
    return Objects.requireNonNull(stream.read()).getOutcomes(0);
  }

  private List<String> keys() {
    ReadRequest all = ReadRequest.newBuilder().setRange(Range.getDefaultInstance()).build();
    return StoreGrpc.newBlockingStub(admin).read(all).getRowsList().stream()
        .map(row -> row.getKey().toStringUtf8())
        .toList();
  }
}
