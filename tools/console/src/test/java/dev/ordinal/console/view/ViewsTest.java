package dev.ordinal.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Value;
import dev.ordinal.client.admin.BackupStatus;
import dev.ordinal.client.admin.CommitTimes;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
  void aPageBeyondTheEndIsTheLastOne() {
    assertThat(Paged.of(IntStream.range(0, 52).boxed().toList(), 500).items())
        .containsExactly(50, 51);
    assertThat(Paged.of(List.of(), 500).items()).isEmpty();
  }
}
