package dev.ordinal.journal;

import static dev.ordinal.journal.Commands.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.read.LeaseTracer;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.Clock;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leases of an earlier order ID follow from the present ones and the records in between. */
final class LeaseTraceTest {
  private static final Key STOCK = Key.of("stock");
  private static final Key TASK = Key.of("task");
  private static final long LEASE = 1;

  private final RowStateStore store = RowStateStore.inMemory(initial());
  private final StateMachine machine = StateMachine.open(store);
  private UnaryOperator<JournalRecord> recording = UnaryOperator.identity();

  @BeforeEach
  void aTaskAndAClaim() {
    apply(new Command.Barrier());
    apply(new Command.GrantLease(LEASE, 5_000));
    apply(submit(new Operation.CreateCounter(STOCK, 8, new Bounds(0, 8), true)));
    var put = new Operation.Put(TASK, Value.wrap(new byte[1]), true, new Tenure.Limited(1_000));
    apply(submit(put, new Operation.Claim(STOCK, -5, LEASE)));
    tick(0);
  }

  @Test
  void aStateHasTheTimeThatWasLeftAtTheNextCommit() {
    tick(300);
    assertThat(trace(2).remainingMillis()).isEqualTo(Map.of(TASK, 700L));

    tick(100);
    apply(submit(new Operation.Delete(TASK, true)));
    tick(2_000);
    assertThat(trace(2).remainingMillis()).isEqualTo(Map.of(TASK, 600L));
  }

  @Test
  void aKeyThatExpiredNextHasTheTimeOfItsStatesOwnCommit() {
    tick(300);
    apply(submit(new Operation.Add(STOCK, -1)));
    tick(700 + Clock.LAG_MILLIS_MAX);

    assertThat(store.head().order().order()).isEqualTo(4);
    assertThat(trace(3).remainingMillis()).isEqualTo(Map.of(TASK, 700L));
  }

  @Test
  void aKeyWhoseLeaseHasEndedHasTheTimeThatWasLeft() {
    tick(300);
    apply(submit(new Operation.Put(TASK, Value.of(""), true, new Tenure.Leased(LEASE))));
    tick(4_700);

    assertThat(store.header(TASK)).isNull();
    assertThat(trace(3).remainingMillis()).isEqualTo(Map.of(TASK, 4_700L));
  }

  @Test
  void aClaimIsFoundAfterItWasConfirmedOrItsCounterWasDeleted() {
    apply(submit(new Operation.Claim(STOCK, 3, LEASE), new Operation.Add(STOCK, -3)));
    apply(submit(new Operation.Delete(STOCK, true)));

    assertThat(List.of(1L, 2L, 3L).stream().map(order -> trace(order).claimed().get(STOCK)))
        .containsExactly(0L, -5L, -2L);
    assertThat(trace(1).claimsUnknown()).isEmpty();
  }

  @Test
  void theRecordsOfAnOlderReleaseGiveNoAnswer() {
    apply(submit(new Operation.Put(TASK, Value.of(""), true, new Tenure.Leased(LEASE))));
    recording = LeaseTraceTest::withoutFormerTies;
    tick(5_000);

    assertThat(trace(3).remainingMillis()).isEmpty();
    assertThat(trace(3).claimsUnknown()).containsExactly(STOCK);
    assertThat(trace(4).claimsUnknown()).isEmpty();
  }

  private static JournalRecord withoutFormerTies(JournalRecord it) {
    SideEffects side = requireNonNull(it.side());
    List<SideEffects.Tie> ties =
        side.ties().stream()
            .map(tie -> new SideEffects.Tie(tie.lease(), tie.key(), tie.claim(), tie.removed()))
            .toList();
    SideEffects older = new SideEffects(side.before(), side.leases(), ties);
    return new JournalRecord(
        it.order(), it.origin(), it.labels(), it.effects(), it.digest(), it.bytesBefore(), older);
  }

  private LeaseTracer.Page trace(long order) {
    var present =
        new LeaseTracer.PresentClaims(
            store.head().order().order(), Map.of(STOCK, machine.claimed(STOCK)));
    return new LeaseTracer(store, _ -> present).trace(List.of(STOCK, TASK), order, null);
  }

  private void tick(long millis) {
    apply(new Command.Tick(store.head().clock().mark(), millis, 0));
  }

  private void apply(Command command) {
    long slot = store.head().slot().slot() + 1;
    Changes made = machine.apply(slot, Digest.START, List.of(command)).changes();
    List<JournalRecord> records = made.records().stream().map(recording).toList();
    store.write(new Changes(made.head(), records, made.sessions(), made.leases(), made.expiries()));
  }

  private static Head initial() {
    Head empty = Head.initial(1, Horizon.Limits.SMALL);
    return new Head(
        empty.history(),
        empty.slot(),
        empty.order(),
        empty.horizon(),
        empty.clock(),
        0,
        0,
        empty.retention(),
        new StoreSettings(FeatureLevel.NEWEST, StoreSettings.AUTOMATIC_QUOTA),
        empty.times());
  }
}
