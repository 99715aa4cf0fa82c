package dev.ordinal.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.BackupStatus;
import dev.ordinal.client.admin.CommitTimes;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import dev.ordinal.client.internal.wire.RowCodec;
import dev.ordinal.proto.store.v1.Allocation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of views that need no store. */
class ViewsTest {
  private static ReplicaLine replica(
      int node, ReplicaStatus.Role role, long order, StoreSpace.Level level) {
    return replica(node, role, order, level, HistoryId.ANY);
  }

  private static ReplicaLine replica(
      int node, ReplicaStatus.Role role, long order, StoreSpace.Level level, HistoryId history) {

    ReplicaStatus status =
        new ReplicaStatus(
            node,
            role,
            1,
            "",
            "1.1.1",
            1,
            history,
            OrderId.of(order),
            OrderId.NONE,
            Value.of(""),
            new ReplicaStatus.Log(0, 0, 0, 0, 0),
            List.of(),
            new ReplicaStatus.Figures(order, order / 10, 0, 0, 0, 0, 0, 0, 0, 0),
            "0.10",
            new StoreSpace(level, 0, 0, 0, 0, 0, "free some space"),
            Optional.of(new BackupStatus(OrderId.of(1), Instant.EPOCH)),
            new CommitTimes(order, Duration.ofMillis(3 * order)));
    return new ReplicaLine(node, "host:" + node, status, null);
  }

  private static ReplicaLine leader(long order) {
    return replica(1, ReplicaStatus.Role.LEADER, order, StoreSpace.Level.OK);
  }

  private static List<String> troubles(ReplicaLine... replicas) {
    return Trouble.ofStore(new StoreSample(0, List.of(replicas))).stream()
        .map(Trouble::title)
        .toList();
  }

  @Test
  void eachTroubleOfTheStoreIsNamed() {
    ReplicaLine down = new ReplicaLine(3, "host:3", null, "refused");
    assertThat(troubles(leader(5))).isEmpty();
    assertThat(troubles(leader(5), down)).containsExactly("Replica 3 at host:3 does not answer");
    assertThat(
            troubles(
                leader(200_001), replica(2, ReplicaStatus.Role.FOLLOWER, 1, StoreSpace.Level.OK)))
        .containsExactly("Replica 2 is 200000 transactions behind");
    assertThat(troubles(replica(2, ReplicaStatus.Role.CANDIDATE, 1, StoreSpace.Level.FULL)))
        .containsExactly(
            "The store has no leader, so nothing commits",
            "The store is full, and refuses new data");
  }

  @Test
  void aBackupIsTroubleAfterTwoDays() {
    List<ReplicaLine> replicas = List.of(leader(5));

    assertThat(Trouble.ofStore(new StoreSample(Duration.ofHours(47).toMillis(), replicas)))
        .isEmpty();
    assertThat(Trouble.ofStore(new StoreSample(Duration.ofHours(49).toMillis(), replicas)))
        .extracting(Trouble::title)
        .containsExactly("The last backup is 2 days old");
  }

  @Test
  void ratesComeFromTwoSamples() {
    StoreSample before = new StoreSample(1_000, List.of(leader(100)));
    assertThat(new StoreSample(3_000, List.of(leader(300))).since(before))
        .isEqualTo(new StoreSample.Rates(3_000, 100.0, 10.0, 3.0));
    assertThat(new StoreSample(3_000, List.of(leader(100))).since(before).latencyMillis()).isNull();
  }

  @Test
  void theLeapOfTheOrderIdAtARestoreIsNoRate() {
    StoreSample before = new StoreSample(1_000, List.of(leader(100)));
    ReplicaLine restored =
        replica(1, ReplicaStatus.Role.LEADER, 1L << 40, StoreSpace.Level.OK, new HistoryId(7));

    assertThat(new StoreSample(3_000, List.of(restored)).since(before).commits()).isNull();
  }

  @Test
  void everyKeySurvivesALink() {
    for (byte[] bytes :
        List.of(
            new byte[] {0, -1, '/'},
            "a\\x41 ".getBytes(StandardCharsets.UTF_8),
            "größe\n".getBytes(StandardCharsets.UTF_8))) {
      assertThat(KeyNames.parse(KeyNames.of(Key.of(bytes)))).contains(Key.of(bytes));
    }
  }

  @Test
  void aLongValueIsCutAndSaysSo() {
    ShownContent shown = ShownContent.of(row("x".repeat(1_000)), ShownContent.BRIEF);
    assertThat(shown)
        .isEqualTo(
            new ShownContent(
                ShownContent.Form.TEXT,
                "x".repeat(ShownContent.BRIEF),
                1_000,
                true,
                null,
                null,
                null,
                List.of()));
  }

  @Test
  void aPoolShowsItsDimensionsAndAMoveIsAChange() {
    Key key = Key.of("k");
    Row pool = RowCodec.row(stored("cpu=1/4 allocations=1 closed").setIsPool(true).build());
    Row here = holding("a");
    Row there = holding("b");

    assertThat(ShownContent.of(pool, ShownContent.BRIEF).pool())
        .isEqualTo(
            new ShownContent.ShownPool(
                List.of(new ShownContent.Dimension("cpu", "1", "4")), 1, true, false));
    assertThat(ShownContent.of(here, ShownContent.BRIEF).allocations())
        .containsExactly(new ShownContent.ShownAllocation("a", "cpu=1"));
    assertThat(Comparison.differ(here, there)).isTrue();
    assertThat(Comparison.ofKey(key, here, there).fields())
        .containsExactly(new Comparison.Field("(allocations)", "a: cpu=1", "b: cpu=1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-----BEGIN PRIVATE KEY----- hunter2", "postgres://app:hunter2@db/x",
            "{'url':'postgres://app:hunter2@db/x'}",
        "{'dsn':'host=db password=hunter2'}", "['DB_PASSWORD=hunter2']",
            "{'name':'DB_PASSWORD','value':'hunter2'}",
        "{'environment':{'A':'hunter2'}}", "{'environment':['A=hunter2']}",
            "{'healthCheck':{'command':['-a','hunter2']}}",
        "{'dockerLabels':{'a':'hunter2'}}", "{'secrets':{'db':['hunter2']}}",
            "{'password': 'hunter2'"
      })
  void aSecretIsHiddenInItsUsualForms(String text) {
    Row value = row(text.replace('\'', '"'));
    assertThat(ShownContent.of(value, ShownContent.WHOLE).text()).doesNotContain("hunter2");
    assertThat(Comparison.ofKey(Key.of("k"), null, value).toString()).doesNotContain("hunter2");
  }

  @Test
  void aHugeDocumentMakesASmallDifference() {
    Row huge = row("{\"%s\":[%s0]}".formatted("a".repeat(40_000), "0,".repeat(100_000)));
    Comparison.Entry entry = Comparison.ofKey(Key.of("k"), null, huge);
    assertThat(entry.more()).isTrue();
    assertThat(entry.toString()).hasSizeLessThan(4_000);
  }

  @Test
  void longTextsAreShownWhereTheyDiffer() {
    Comparison.Field field =
        Comparison.ofKey(Key.of("k"), row("x".repeat(500) + "1"), row("x".repeat(500) + "2"))
            .fields()
            .getFirst();
    assertThat(field.before()).endsWith("x1");
    assertThat(field.after()).endsWith("x2");
  }

  @Test
  void aPageBeyondTheEndIsTheLastOne() {
    assertThat(Paged.of(IntStream.range(0, 52).boxed().toList(), 500).items())
        .containsExactly(50, 51);
    assertThat(Paged.of(List.of(), 500).items()).isEmpty();
  }

  private static Row row(String value) {
    return Row.of(Key.of("k"), Value.of(value), OrderId.of(1));
  }

  private static Row holding(String pool) {
    var allocation =
        Allocation.newBuilder().setPool(ByteString.copyFromUtf8(pool)).setAmounts("cpu=1");
    return RowCodec.row(stored("[1]").addAllocations(allocation).build());
  }

  private static dev.ordinal.proto.store.v1.Row.Builder stored(String value) {
    return dev.ordinal.proto.store.v1.Row.newBuilder()
        .setKey(ByteString.copyFromUtf8("k"))
        .setValue(ByteString.copyFromUtf8(value));
  }
}
