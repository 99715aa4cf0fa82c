package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Claims;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.journal.validation.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the state machine keeps on the heap is bounded in bytes, at the real bounds. */
@Tag("journal")
class HeapBoundsIT {
  private static final int KEY_BYTES = 4000;
  private static final int KEYS_A_TRANSACTION = 500;
  private static final Tenure A_DAY = new Tenure.Limited(86_400_000);
  private static final Command RAISE =
      new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3));

  private final MemoryStateStore store =
      new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL));
  private StateMachine machine = StateMachine.open(store);

  @Test
  void longKeysWithATimeToLiveAreRefusedAtTheBoundAndTakenAgainAfterADelete() {
    apply(RAISE);
    int stored = 0;
    while (apply(putMany(stored, A_DAY)).getFirst() instanceof Outcome.Committed) {
      stored++;
      assertThat(machine.heapUse().leaseBytes()).isLessThanOrEqualTo(48L << 20);
    }
    assertThat(machine.heapUse().leaseBytes()).isGreaterThan(45L << 20);
    assertRefusedAsFull(apply(putMany(stored, A_DAY)));

    apply(deleteMany(0));
    assertThat(apply(putMany(stored, A_DAY))).singleElement().isInstanceOf(Outcome.Committed.class);
  }

  @Test
  void aStateThatIsOverTheBoundOpensWholeAndCannotGrow() {
    for (int batch = 0; batch < 26; batch++) {
      assertThat(apply(putMany(batch, A_DAY)))
          .singleElement()
          .isInstanceOf(Outcome.Committed.class);
    }
    apply(RAISE);
    HeapUse before = machine.heapUse();
    machine = StateMachine.open(store);

    assertThat(machine.heapUse()).isEqualTo(before);
    assertThat(before.leaseBytes()).isGreaterThan(before.leaseBytesMax());
    assertRefusedAsFull(apply(putMany(26, A_DAY)));
    assertThat(apply(new Command.GrantLease(1, 1000))).containsExactly(new Outcome.LeasesFull(26));
  }

  @Test
  void aLargeStoreTakesMoreLeasedKeysFromTheLevelOn() {
    Leases leases = largeLeases();
    assertThat(leases.room().keys()).isEqualTo(200_000);
    leases.boundBytes(LeaseBounds.LARGE.bytesMax());
    assertThat(leases.room().keys()).isEqualTo(1_250_000);
  }

  /** As Kubernetes writes its events: a thousand keys for each lease. */
  @Test
  void aLargeStoreHoldsAMillionLeasedKeysAndEndsThem() {
    Leases leases = largeLeases();
    leases.boundBytes(LeaseBounds.LARGE.bytesMax());
    String prefix = "/registry/events/" + "n".repeat(70);
    for (int lease = 1; lease <= 1_000; lease++) {
      leases.begin();
      leases.grant(new Command.GrantLease(lease, 1_000));
      KeyState empty = new KeyState.Stored(Value.of(""));
      List<Write> writes = new ArrayList<>();
      for (int i = 0; i < 1_000; i++) {
        Key key = Key.of(prefix + lease + "/" + i);
        writes.add(new Write(key, null, empty, new Tenure.Leased(lease), Claims.NONE));
      }
      leases.wrote(writes, Ownership.NOBODY);
    }
    assertThat(leases.room().keys()).isEqualTo(250_000);
    assertThat(leases.room().bytes()).isGreaterThan(48L << 20);

    leases.settle(1);
    SlotView present =
        new SlotView(
            new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL)),
            leases,
            new RangeCache(),
            new PoolCache(PoolCache.BYTES_MAX),
            () -> Head.initial(1, Horizon.Limits.SMALL).under(StoreSettings.NEWEST));
    for (int tick = 0; tick < 250; tick++) {
      leases.begin();
      assertThat(leases.expire(1_001, present).isEmpty()).isFalse();
    }
    assertThat(leases.bytes()).isZero();
  }

  @Test
  void theProfileOfTheStoreChoosesTheBoundInBytes() {
    StateMachine large =
        StateMachine.open(new MemoryStateStore(Head.initial(1, Horizon.Limits.STANDARD)));
    assertThat(large.heapUse().leaseBytesMax()).isEqualTo(256L << 20);
    assertThat(machine.heapUse().leaseBytesMax()).isEqualTo(48L << 20);
  }

  @Test
  void boundsAdmitLeasesByTheirKeysAndTheirBytes() {
    NavigableMap<Key, Long> claim = new TreeMap<>(Map.of(Key.of("c"), 1L));
    List<LeaseImage> one =
        List.of(new LeaseImage(new LeaseHeader(1, 1, 0), List.of(Key.of("k")), claim));
    assertThat(new LeaseBounds(2, 426).admit(one)).isTrue();
    assertThat(new LeaseBounds(1, 426).admit(one)).isFalse();
    assertThat(new LeaseBounds(2, 425).admit(one)).isFalse();
  }

  private Leases largeLeases() {
    return new Leases(store, Capacity.with(LeaseBounds.LARGE).leasing(), new Holdings());
  }

  @Test
  void sessionsWithLongNamesCloseTheLeastRecentlyUsed() {
    apply(RAISE);
    for (int first = 0; first < 70_000; first += 1000) {
      apply(
          IntStream.range(first, first + 1000)
              .mapToObj(nonce -> new Command.OpenSession(60_000, "n".repeat(128), nonce))
              .toArray(Command[]::new));
    }
    assertThat(machine.heapUse().sessionBytes()).isBetween(31L << 20, 32L << 20);
    assertThat(machine.outcome(1, 1)).isEqualTo(new Outcome.SessionUnknown(1));
    assertThat(machine.outcome(70_000, 1)).isNull();
  }

  @Test
  void rangeDeletionsWaitForAnotherSlotWhenTheirsHasChangedMegabytesOfKeys() {
    apply(RAISE);
    for (int batch = 0; batch < 4; batch++) {
      apply(putMany(batch, Tenure.FOREVER));
    }
    List<Outcome> outcomes =
        apply(
            deleteMany(0), deleteMany(1), deleteMany(2), deleteMany(3), putMany(4, Tenure.FOREVER));

    assertThat(outcomes)
        .map(outcome -> outcome.getClass().getSimpleName())
        .containsExactly("Committed", "Committed", "SlotFull", "SlotFull", "Committed");
    assertThat(store.existingIn(range(3), 1)).isNotEmpty();
    apply(deleteMany(3));
    assertThat(store.existingIn(range(3), 1)).isEmpty();
  }

  private static void assertRefusedAsFull(List<Outcome> outcomes) {
    assertThat(outcomes.getFirst())
        .isInstanceOfSatisfying(
            Outcome.Refused.class,
            refused ->
                assertThat(refused.groups())
                    .containsExactly(new GroupOutcome.Rejected(new Refusal.LeaseFull(0))));
  }

  private static Command putMany(int batch, Tenure tenure) {
    List<Operation> puts = new ArrayList<>();
    for (int i = 0; i < KEYS_A_TRANSACTION; i++) {
      Key key = Key.of(batch + "/" + i + "/" + "k".repeat(KEY_BYTES));
      puts.add(new Operation.Put(key, Value.of("1"), true, tenure));
    }
    return new Command.Submit(Transaction.blind(puts));
  }

  private static Command deleteMany(int batch) {
    return new Command.Submit(
        Transaction.blind(List.of(new Operation.DeleteRange(range(batch), true))));
  }

  private static KeyRange range(int batch) {
    return KeyRange.under(Key.of(batch + "/"));
  }

  private List<Outcome> apply(Command... commands) {
    Applied applied =
        machine.apply(machine.head().slot().slot() + 1, Digest.START, List.of(commands));
    store.write(applied.changes());
    return applied.outcomes();
  }
}
