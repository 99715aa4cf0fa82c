package dev.ordinal.journal;

import static dev.ordinal.journal.Commands.submit;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Capacity that is claimed, and becomes somebody's or free again. */
final class ClaimsTest {
  private static final Key FREE = Key.of("node/cpu");
  private static final Key TASK = Key.of("task");
  private static final Bounds BOUNDS = new Bounds(0, 8);
  private static final long LEASE = 1;
  private static final long OTHER = 2;
  private static final long TTL = 100;

  private final MemoryStateStore store =
      new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL));
  private Journal journal = Journal.openWithoutThreads(store);

  @BeforeEach
  void aNodeIsFree() {
    apply(new Command.Barrier());
    apply(new Command.GrantLease(LEASE, TTL));
    apply(new Command.GrantLease(OTHER, 2 * TTL));
    commit(new Operation.CreateCounter(FREE, 8, BOUNDS, true));
  }

  @Test
  void aClaimEndsWithItsLeaseInAnOrderIdThatSaysSo() {
    commit(claim(-5, LEASE));
    assertThat(free()).isEqualTo(3);
    tick(0);
    tick(TTL - 1);
    assertThat(free()).isEqualTo(3);

    tick(1);
    assertThat(free()).isEqualTo(8);
    JournalRecord end = store.recordsAfter(2, 9).getFirst();
    assertThat(end.labels()).hasToString("[Label[name=cause, value=lease-ended]]");
    assertThat(end.effects()).containsExactly(new Effect(FREE, new KeyState.Counter(8, BOUNDS), 2));
  }

  @Test
  void releasedItEndsAtOnce() {
    commit(claim(-5, LEASE));
    assertThat(apply(new Command.RevokeLease(LEASE))).isEqualTo(new Outcome.LeaseRevoked(LEASE, 3));
    assertThat(free()).isEqualTo(8);
  }

  @Test
  void confirmedTogetherWithATaskItStays() {
    commit(claim(-5, LEASE));
    commit(claim(5, LEASE), new Operation.Add(FREE, -5), task());
    assertThat(free()).isEqualTo(3);

    assertThat(apply(new Command.RevokeLease(LEASE))).isEqualTo(new Outcome.LeaseRevoked(LEASE, 0));
    assertThat(free()).isEqualTo(3);
  }

  @Test
  void nothingIsConfirmedOnceTheLeaseHasEnded() {
    commit(claim(-5, LEASE));
    apply(new Command.RevokeLease(LEASE));

    assertThat(refusal(task(), claim(5, LEASE), new Operation.Add(FREE, -5)))
        .isEqualTo(new Refusal.LeaseEnded(LEASE));
    assertThat(store.get(TASK, order())).isNull();
  }

  @Test
  void nobodyTakesTheRoomThatAClaimNeedsToGoBack() {
    commit(claim(-5, LEASE));
    assertThat(refusal(new Operation.Add(FREE, 1))).isEqualTo(new Refusal.Bound(FREE, 1, 3));
    assertThat(refusal(claim(1, OTHER))).isEqualTo(new Refusal.Bound(FREE, 1, 3));
    assertThat(refusal(new Operation.SetBounds(FREE, new Bounds(0, 7), true)))
        .isEqualTo(new Refusal.OutOfBounds(FREE, 3));

    commit(new Operation.Add(FREE, -3));
    commit(new Operation.SetBounds(FREE, new Bounds(0, 5), true));
    apply(new Command.RevokeLease(LEASE));
    assertThat(free()).isEqualTo(5);
  }

  @Test
  void whatOneLeaseClaimsAddsUp() {
    commit(claim(-3, LEASE), claim(-4, LEASE));
    commit(claim(2, LEASE));
    assertThat(free()).isEqualTo(3);
    assertThat(requireNonNull(store.lease(LEASE)).claims()).containsOnly(entry(FREE, -5L));

    apply(new Command.RevokeLease(LEASE));
    assertThat(free()).isEqualTo(8);
  }

  @Test
  void twoLeasesThatEndInOneTickMoveACounterOnce() {
    commit(claim(-3, LEASE), claim(-4, OTHER));
    tick(0);
    tick(2 * TTL);
    assertThat(free()).isEqualTo(8);
    assertThat(order()).isEqualTo(3);
  }

  @Test
  void aRestartForgetsNoClaim() {
    commit(claim(-3, LEASE), claim(-4, OTHER));
    journal = Journal.openWithoutThreads(store);
    apply(new Command.RevokeLease(LEASE));

    assertThat(free()).isEqualTo(4);
    assertThat(refusal(new Operation.Add(FREE, 1))).isEqualTo(new Refusal.Bound(FREE, 1, 4));
  }

  @Test
  void aCounterThatGoesTakesItsClaimsAlong() {
    commit(claim(-5, LEASE));
    commit(new Operation.Delete(FREE, true), new Operation.CreateCounter(FREE, 8, BOUNDS, true));
    assertThat(refusal(claim(5, LEASE), new Operation.Add(FREE, -5)))
        .isEqualTo(new Refusal.Bound(FREE, 5, 8));

    assertThat(apply(new Command.RevokeLease(LEASE))).isEqualTo(new Outcome.LeaseRevoked(LEASE, 0));
    assertThat(free()).isEqualTo(8);
  }

  private static Operation claim(long delta, long lease) {
    return new Operation.Claim(FREE, delta, lease);
  }

  private static Operation task() {
    return new Operation.Put(TASK, Value.of("placed"), true);
  }

  private long free() {
    return ((KeyState.Counter) requireNonNull(store.get(FREE, order())).state()).value();
  }

  private long order() {
    return store.head().order().order();
  }

  private void tick(long millis) {
    assertThat(apply(new Command.Tick(store.head().clock().mark(), millis, 0)))
        .isInstanceOf(Outcome.ClockMarked.class);
  }

  private Refusal refusal(Operation... operations) {
    Outcome.Refused refused = (Outcome.Refused) apply(submit(operations));
    return ((GroupOutcome.Rejected) refused.groups().getFirst()).refusal();
  }

  private void commit(Operation... operations) {
    assertThat(apply(submit(operations))).isInstanceOf(Outcome.Committed.class);
  }

  private Outcome apply(Command command) {
    return Commands.apply(journal, command).getFirst();
  }
}
