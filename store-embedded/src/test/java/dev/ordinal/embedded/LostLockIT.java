package dev.ordinal.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Lock;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Row;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner of a lock learns when it has lost it, and harms no later owner. */
@Tag("store")
class LostLockIT {
  private static final Key KEY = Key.of("leader");
  private static final Value PROPOSAL = Value.of("host-7");

  @AutoClose private static final EmbeddedStore STORE = EmbeddedStore.start();

  private final OrdinalClient client = STORE.client();
  @AutoClose private final Lease lease = client.lease(Duration.ofMinutes(5));

  @BeforeEach
  void clear() {
    commit(Operation.deleteRange(KeyRange.all()));
  }

  private void commit(Operation operation) {
    client.commit(Transaction.blind().operation(operation).build()).orThrow();
  }

  private Lock acquire(boolean isElection) {
    return (isElection ? client.campaignAsync(KEY, PROPOSAL, lease) : client.lockAsync(KEY, lease))
        .join();
  }

  private boolean mayAct(Lock lock) {
    return client.commit(lock.guards(Transaction.blind()).build()).isCommitted();
  }

  @ParameterizedTest(name = "election: {0}")
  @ValueSource(booleans = {false, true})
  void aDeletedKeyDeposesItsOwnerEvenIfAnEqualRivalFollows(boolean isElection) {
    Lock former = acquire(isElection);
    commit(Operation.delete(KEY));
    Lock next = acquire(isElection);

    assertThat(mayAct(former)).isFalse();
    assertThat(former.lost().join()).startsWith("the key leader was");
    assertThat(former.isHeld()).isFalse();
    former.close();
    assertThat(mayAct(next)).isTrue();
    assertThat(next.isHeld()).isTrue();
  }

  @ParameterizedTest(name = "election: {0}")
  @ValueSource(booleans = {false, true})
  void anOverwrittenKeyIsLostAndKeepsItsNewValue(boolean isElection) {
    try (Lock lock = acquire(isElection)) {
      commit(Operation.put(KEY, Value.of("other")));
      assertThat(lock.lost().join()).isEqualTo("the key leader was overwritten");
    }
    assertThat(client.snapshot().scan(KeyRange.all()).map(Row::value))
        .containsExactly(Value.of("other"));
  }

  @Test
  void eachOfManyLocksGetsItsTurnAgain() {
    List<Lock> locks =
        IntStream.range(0, 150)
            .mapToObj(i -> client.lockAsync(Key.of("lock/" + i), lease).join())
            .toList();

    for (Lock lock : List.of(locks.getLast(), locks.getFirst())) {
      commit(Operation.delete(lock.key()));
      assertThat(lock.lost().join()).endsWith("was deleted");
    }
    assertThat(locks).filteredOn(Lock::isHeld).hasSize(148);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leader", "ordinal/campaign/"})
  void aLeaderThatLosesOneRowReleasesTheOther(String prefix) {
    try (Lock lock = acquire(true)) {
      commit(Operation.deleteRange(KeyRange.prefix(prefix)));
      assertThat(lock.lost().join()).contains(prefix).endsWith("was deleted");
    }
    assertThat(client.snapshot().scan(KeyRange.all())).isEmpty();
  }

  @Test
  void aLockOutlastsItsChecksAndACancelledFuture() {
    Lock kept = client.campaignAsync(Key.of("lead"), PROPOSAL, lease).join();
    kept.lost().cancel(true);
    awaitChecks();
    assertThat(kept.isHeld()).isTrue();
  }

  /** Every held lock is checked while two others are lost in turn. */
  private void awaitChecks() {
    for (int check = 0; check < 2; check++) {
      Lock other = client.campaignAsync(Key.of("leader/other"), PROPOSAL, lease).join();
      commit(Operation.delete(other.key()));
      other.lost().join();
      other.close();
    }
  }

  @ParameterizedTest(name = "election: {0}")
  @ValueSource(booleans = {false, true})
  void aPutOfTheSameValueKeepsTheLock(boolean isElection) {
    try (Lock lock = acquire(isElection)) {
      client
          .commit(Transaction.blind().put(KEY, lock.value(), Tenure.leased(lease)).build())
          .orThrow();
      awaitChecks();
      assertThat(lock.isHeld()).isTrue();
      assertThat(mayAct(lock)).isTrue();
    }
    assertThat(client.snapshot().scan(KeyRange.all())).isEmpty();
  }

  /** A plain put leaves the campaign row of the former leader as it is. */
  @Test
  void aDeposedLeaderKeepsAKeyThatWasPutAgainWithTheSameProposal() {
    try (Lock former = acquire(true)) {
      commit(Operation.delete(KEY));
      commit(Operation.put(KEY, PROPOSAL));
      assertThat(former.lost().join()).isEqualTo("the key leader was deleted");
    }
    assertThat(client.snapshot().scan(KeyRange.all()).map(Row::key)).containsExactly(KEY);
  }

  @Test
  void aLockIsLostWithItsClientEvenIfTheLeaseLives() {
    Lock lock;
    try (OrdinalClient other = OrdinalClient.connect(STORE.addresses())) {
      lock = other.lockAsync(KEY, lease).join();
    }
    assertThat(lock.lost()).isCompletedWithValue("its client is closed");
  }

  @Test
  void aLockIsLostWhenItOrItsLeaseIsClosed() {
    Lock first = acquire(false);
    first.close();
    Lock second = acquire(false);
    lease.close();
    assertThat(first.lost()).isCompletedWithValue("closed");
    assertThat(second.lost()).isCompletedWithValue("its lease is lost: closed");
  }
}
