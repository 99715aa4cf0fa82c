package dev.ordinal.journal.state;

import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Ways to get time and leases wrong, planted as what the machine hears instead of what was decided;
 * each must break the check that it names. Expiry by a local clock cannot be planted: the machine
 * has none.
 */
final class LeaseMutantsTest {
  private static final MutantSearch SEARCH =
      new MutantSearch(runs(inOperations(UnaryOperator.identity())));

  @Test
  void theUnbrokenMachineIsNotCaught() {
    SEARCH.assertControlPasses();
  }

  /** The answer still lists what has ended, so the bug shows when a lease expires early. */
  @Test
  void keepAlivesThatAreIgnoredAreCaught() {
    List<StateStore> opened = new ArrayList<>();
    JournalRun.Variant mutant =
        new JournalRun.Variant(
            6,
            (store, index) -> {
              opened.add(store);
              return index;
            },
            command -> withoutRenewals(command, opened.getLast()));
    SEARCH.assertBreaks(Check.LIVE_LEASES, 9, MutantSearch.runs(mutant, new MemoryStores()));
  }

  @Test
  void keysThatOutliveTheirLeaseAreCaught() {
    assertBreaks(Check.LEASED_KEYS, 48, inOperations(LeaseMutantsTest::withoutLease));
  }

  @Test
  void claimsThatNobodyTakesBackAreCaught() {
    assertBreaks(Check.CLAIMS, 25, inOperations(LeaseMutantsTest::confirmed));
  }

  @Test
  void graceThatIsForgottenIsCaught() {
    assertBreaks(
        Check.LIVE_LEASES,
        24,
        command ->
            command instanceof Command.Tick(long since, long elapsed, _)
                ? new Command.Tick(since, elapsed, 0)
                : command);
  }

  /** The leader forgets that it lost its leadership meanwhile. */
  @Test
  void aBarrierThatDoesNotMoveTheMarkIsCaught() {
    assertBreaks(
        Check.CLOCK, 1, command -> command instanceof Command.Barrier ? malformed() : command);
  }

  @Test
  void timeThatStandsStillIsCaught() {
    assertBreaks(
        Check.CLOCK,
        1,
        command ->
            command instanceof Command.Tick(long since, _, long grace)
                ? new Command.Tick(since, 0, grace)
                : command);
  }

  private static Command withoutRenewals(Command command, StateStore store) {
    if (!(command instanceof Command.KeepAlive(List<Long> leases, List<Long> sessions))) {
      return command;
    }
    List<Long> live = store.leases().stream().map(lease -> lease.header().id()).toList();
    return new Command.KeepAlive(
        leases.stream().filter(id -> !live.contains(id)).toList(), sessions);
  }

  private static Command malformed() {
    return new Command.Malformed("a barrier");
  }

  private static UnaryOperator<Command> inOperations(UnaryOperator<Operation> change) {
    return command ->
        command instanceof Command.Submit(Transaction transaction, long judgedAt, _)
            ? new Command.Submit(with(transaction, change), judgedAt)
            : command;
  }

  private static Transaction with(Transaction transaction, UnaryOperator<Operation> change) {
    return new Transaction(
        transaction.origin(),
        transaction.snapshot(),
        transaction.mode(),
        transaction.policy(),
        transaction.groups().stream().map(group -> with(group, change)).toList(),
        transaction.labels(),
        transaction.steps());
  }

  private static Group with(Group group, UnaryOperator<Operation> change) {
    return new Group(
        group.readKeys(),
        group.readRanges(),
        group.guards(),
        group.alternatives().stream()
            .map(alternative ->
                new Alternative(
                    alternative.guards(), alternative.operations().stream().map(change).toList()))
            .toList());
  }

  private static Operation withoutLease(Operation operation) {
    return operation instanceof Operation.Put(var key, var value, boolean blind, Tenure _, _)
        ? new Operation.Put(key, value, blind)
        : operation;
  }

  private static Operation confirmed(Operation operation) {
    return operation instanceof Operation.Claim(var key, long delta, _)
        ? new Operation.Add(key, delta)
        : operation;
  }

  private static void assertBreaks(Check check, long knownSeed, UnaryOperator<Command> mutation) {
    SEARCH.assertBreaks(check, knownSeed, runs(mutation));
  }

  private static LongConsumer runs(UnaryOperator<Command> mutation) {
    return MutantSearch.runs(
        new JournalRun.Variant(6, (_, index) -> index, mutation), new MemoryStores());
  }
}
