package dev.ordinal.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.client.Consistency;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.ReplicaProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Leases, locks and elections of real clients, with real processes that are killed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("store")
class LeaseIT {
  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private LocalCluster cluster;
  private OrdinalClient client;

  /** Of one test only. */
  private Key key;

  @BeforeAll
  void start(@TempDir Path folder) throws InterruptedException {
    cluster = Servers.start(folder, Processors.FOUR);
    client = Servers.connect(cluster);
  }

  @BeforeEach
  void chooseKey(TestInfo test) {
    key = Key.of(test.getDisplayName());
  }

  @AfterAll
  void stop() {
    client.close();
    cluster.close();
  }

  /** That it does not outlive its client is shown by the lock of one that is gone. */
  @Test
  void aLeaseOutlivesItsLeader() {
    Lease lease = client.lease(PATIENCE);
    commit(client, Transaction.blind().put(key, Value.of("1"), Tenure.leased(lease)).build());
    for (int kills = 0; kills < 2; kills++) {
      ReplicaProcess leader = cluster.replica(Servers.awaitLeader(client));
      leader.kill();
      commit(client, Transaction.blind().put(Key.of("other"), Value.of("1")).build());
      leader.start();
    }
    assertThat(lease.lost()).isNotDone();
    assertThat(exists()).isTrue();
  }

  @Test
  void whoLostALockIsFencedOffAndTheNextOwnerHasAHigherToken() throws Exception {
    OrdinalClient first = Servers.connect(cluster);
    Lock lost = first.lock(key, first.lease(TTL));
    Lease lease = client.lease(PATIENCE);
    CompletableFuture<Lock> waiting = CompletableFuture.supplyAsync(() -> lock(lease));
    Outcome guarded = client.commit(write(lost));
    assertThat(guarded).isInstanceOf(Outcome.Committed.class);

    first.close();
    try (Lock won = waiting.join()) {
      assertThat(won.isHeld()).isTrue();
      assertThat(won.token()).isGreaterThan(lost.token());
      assertThat(client.commit(write(won))).isInstanceOf(Outcome.Committed.class);
      assertThat(client.commit(write(lost))).isInstanceOf(Outcome.Refused.class);
    }
    assertThat(exists()).isFalse();
  }

  @Test
  void aKeyWithATimeToLiveGoesAndAClosedLeaseTakesItsKeysAlong() {
    Lease lease = client.lease(Duration.ofMinutes(5));
    Key timed = Key.of("timed");
    commit(
        client,
        Transaction.blind()
            .put(key, Value.of("1"), Tenure.leased(lease))
            .put(timed, Value.of("1"), Tenure.limited(Duration.ofMillis(200)))
            .build());
    lease.close();

    assertThat(exists()).isFalse();
    assertThat(lease.lost()).isCompleted();
    assertThat(client.commit(Transaction.blind().require(lease.guard()).build()))
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused ->
                assertThat(refused.refusals())
                    .map(Refusal::reason)
                    .containsExactly(new RefusalReason.LeaseEnded()));
    await()
        .atMost(PATIENCE)
        .until(() -> client.snapshot(Consistency.linearizable()).get(timed).isEmpty());
  }

  @Test
  void whatIsClaimedIsFreeAgainWhenItsTimeIsOverUnlessItWasConfirmed() {
    Key free = Key.of("free");
    commit(client, Transaction.blind().createCounter(free, new Counter(8, 0, 8)).build());
    Lease taken = client.lease(PATIENCE);
    Lease forgotten = client.leaseFor(TTL);
    commit(client, Transaction.blind().claim(free, -3, taken).claim(free, -4, forgotten).build());
    commit(client, Transaction.blind().confirm(free, -3, taken).put(key, Value.of("1")).build());
    taken.close();

    assertThat(forgotten.lost().join()).isEqualTo("its time of 10 s is over");
    await()
        .atMost(PATIENCE)
        .until(
            () -> client.snapshot().get(free).orElseThrow().counter().equals(new Counter(5, 0, 8)));
  }

  private Lock lock(Lease lease) {
    try {
      return client.lock(key, lease);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static Transaction write(Lock lock) {
    return lock.guards(Transaction.blind()).put(Key.of("guarded"), Value.of("1")).build();
  }

  private boolean exists() {
    return client.snapshot(Consistency.linearizable()).get(key).isPresent();
  }

  private static void commit(OrdinalClient by, Transaction transaction) {
    assertThat(by.commit(transaction)).isInstanceOf(Outcome.Committed.class);
  }
}
