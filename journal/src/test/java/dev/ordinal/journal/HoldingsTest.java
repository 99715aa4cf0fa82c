package dev.ordinal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.Holding;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.transaction.Bounds;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What each owner has is counted as the store's bounds count it, also after a restart. */
class HoldingsTest {
  private static final long TTL = 60_000;
  private static final Key COUNTER = Key.of("counter");

  private final RowStateStore store = RowStateStore.inMemory(Head.initial(1, Horizon.Limits.SMALL));
  private Journal journal = Journal.openWithoutThreads(store);

  static Stream<String> identities() {
    return Stream.of("ann", "spiffe://example.test/" + "x".repeat(490), "語".repeat(64));
  }

  @ParameterizedTest
  @MethodSource("identities")
  void aLeaseCountsWithItsKeysAndClaims(String identity) {
    long owner = Ownership.idOf(identity);
    apply(
        new Command.GrantLease(1, TTL),
        submit(Ownership.NOBODY, put(Key.of("from before"), new Tenure.Leased(1))),
        submit(Ownership.NOBODY, put(Ownership.leaseKey(identity, 1), new Tenure.Leased(1))),
        submit(Ownership.NOBODY, new Operation.CreateCounter(COUNTER, 0, new Bounds(0, 9), true)),
        submit(Ownership.NOBODY, new Operation.Claim(COUNTER, 1, 1)),
        submit(Ownership.NOBODY, new Operation.Claim(COUNTER, 1, 1)));
    Holding all = new Holding(0, 0, 1, 3, journal.heapUse().leaseBytes());
    assertThat(journal.holdingOf(owner)).isEqualTo(all);

    journal = Journal.openWithoutThreads(store);
    assertThat(journal.holdingOf(owner)).isEqualTo(all);

    apply(new Command.RevokeLease(1));
    assertThat(journal.holdingOf(owner)).isEqualTo(Holding.NONE);
  }

  @ParameterizedTest
  @MethodSource("identities")
  void sessionsCountWithTheirOutcomes(String identity) {
    long owner = Ownership.idOf(identity);
    apply(
        new Command.OpenSession(TTL, Ownership.sessionName(identity, "n".repeat(128)), 1),
        inSession(new Origin(1, 1, 0)),
        inSession(new Origin(1, 2, 0)),
        inSession(new Origin(1, 3, 1)));
    Holding all = new Holding(1, journal.heapUse().sessionBytes(), 0, 0, 0);
    assertThat(journal.holdingOf(owner)).isEqualTo(all);

    journal = Journal.openWithoutThreads(store);
    assertThat(journal.holdingOf(owner)).isEqualTo(all);

    apply(new Command.CloseSession(1));
    assertThat(journal.holdingOf(owner)).isEqualTo(Holding.NONE);
  }

  @Test
  void grantedLeasesWithoutAnOwnerCountTogetherUntilTheyGetOne() {
    apply(
        new Command.GrantLease(1, TTL),
        submit(Ownership.NOBODY, put(Key.of("leased"), new Tenure.Leased(1))));
    Holding all = new Holding(0, 0, 1, 1, journal.heapUse().leaseBytes());
    apply(submit(Ownership.NOBODY, put(Key.of("timed"), new Tenure.Limited(TTL))));
    assertThat(journal.holdingOf(Ownership.NOBODY)).isEqualTo(all);

    journal = Journal.openWithoutThreads(store);
    assertThat(journal.holdingOf(Ownership.NOBODY)).isEqualTo(all);

    apply(submit(Ownership.NOBODY, put(Ownership.leaseKey("ann", 1), new Tenure.Leased(1))));
    assertThat(journal.holdingOf(Ownership.NOBODY)).isEqualTo(Holding.NONE);
  }

  @Test
  void theImplicitLeaseOfAnEarlierLevelCountsForNobody() {
    Operation put = put(Key.of("timed"), new Tenure.Limited(TTL));
    apply(submit(Ownership.idOf("ann"), put));
    assertThat(journal.leases()).hasSize(1);
    assertThat(journal.holdings()).isEmpty();
  }

  private void apply(Command... commands) {
    assertThat(journal.apply(journal.head().slot().slot() + 1, Digest.START, List.of(commands), 0))
        .doesNotHaveAnyElementsOfTypes(Outcome.Refused.class, Outcome.Malformed.class);
  }

  private static Operation put(Key key, Tenure tenure) {
    return new Operation.Put(key, Value.of(""), true, tenure);
  }

  private static Command submit(long owner, Operation operation) {
    return new Command.Submit(Transaction.blind(List.of(operation)), 0, owner);
  }

  private static Command inSession(Origin origin) {
    List<Group> groups = List.of(Group.of(put(Key.of("k"), Tenure.FOREVER)));
    return new Command.Submit(
        new Transaction(origin, null, Mode.KEYS, Policy.ALL, groups, List.of()));
  }
}
