package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Ways to get a pool's use wrong, planted as the allocations that the machine finds in a row. */
final class PoolMutantsTest {
  private static final UnaryOperator<List<Allocation>> RIGHT = UnaryOperator.identity();
  private static final MutantSearch SEARCH = new MutantSearch(runs(RIGHT, RIGHT));

  @Test
  void anAllocationThatIsFreedTwiceIsCaught() {
    UnaryOperator<List<Allocation>> twice =
        held -> Stream.of(held, held).flatMap(List::stream).toList();

    SEARCH.assertBreaks(Check.POOLS, 58, runs(twice, twice));
  }

  @Test
  void anAllocationThatIsNeverFreedIsCaught() {
    SEARCH.assertBreaks(Check.POOLS, 14, runs(_ -> List.of(), _ -> List.of()));
  }

  @Test
  void anAllocationThatIsLostInASnapshotIsCaught() {
    SEARCH.assertBreaks(Check.POOLS, 14, runs(_ -> List.of(), RIGHT));
  }

  @Test
  void aReservationThatIsReadAsAnOrdinaryAllocationIsCaught() {
    SEARCH.assertBreaks(Check.POOLS, 287, runs(asOrdinary(Allocation.Kind.RESERVATION), RIGHT));
  }

  @Test
  void aNameThatOutlivesItsHolderIsCaught() {
    UnaryOperator<List<Allocation>> unnamed = asOrdinary(Allocation.Kind.NAME);

    SEARCH.assertBreaks(Check.POOLS, 106, runs(unnamed, unnamed));
  }

  @Test
  void aPartialMoveThatFreesEverythingIsCaught() {
    UnaryOperator<Operation> whole =
        each ->
            each
                        instanceof
                        Operation.Reallocate(Key key, var demands, KeyRange range, boolean blind)
                    && range != null
                ? new Operation.Reallocate(key, demands, KeyRange.EVERYTHING, blind)
                : each;

    SEARCH.assertBreaks(Check.POOLS, 465, hearing(all -> all.stream().map(whole).toList()));
  }

  @Test
  void anAlternativeThatDeletesBeforeItTriesInOrderIsCaught() {
    Comparator<Operation> deletionsFirst =
        Comparator.comparing(each -> !(each instanceof Operation.Delete));

    SEARCH.assertBreaks(
        Check.POOLS, 44, hearing(all -> all.stream().sorted(deletionsFirst).toList()));
  }

  private static UnaryOperator<List<Allocation>> asOrdinary(Allocation.Kind kind) {
    return held ->
        held.stream()
            .map(each -> each.kind() == kind ? new Allocation(each.pool(), each.amounts()) : each)
            .toList();
  }

  /** The machine gets other operations than the model, in blind transactions of one alternative. */
  private static LongConsumer hearing(UnaryOperator<List<Operation>> change) {
    UnaryOperator<Command> heard =
        command -> {
          if (!(command instanceof Command.Submit(Transaction sent, long judgedAt, long owner))
              || sent.isConditional()) {
            return command;
          }
          List<Operation> all = sent.groups().getFirst().alternatives().getFirst().operations();
          return sent.equals(Transaction.blind(all).from(sent.origin()))
              ? new Command.Submit(
                  Transaction.blind(change.apply(all)).from(sent.origin()), judgedAt, owner)
              : command;
        };
    return MutantSearch.runs(
        new JournalRun.Variant(6, (_, index) -> index, heard, true), new MemoryStores());
  }

  /**
   * {@code restored} changes the rows that a start has found, and {@code written} the later ones.
   */
  private static LongConsumer runs(
      UnaryOperator<List<Allocation>> restored, UnaryOperator<List<Allocation>> written) {
    MemoryStores memory = new MemoryStores();
    return MutantSearch.runs(
        JournalRun.POOLS,
        new JournalRun.Stores() {
          @Override
          public StateStore create(Head initial) {
            return misreading(memory.create(initial), restored, written);
          }

          @Override
          public StateStore crash(StateStore store, RandomGenerator random) {
            return misreading(memory.crash(((OverStore) store).inner, random), restored, written);
          }
        });
  }

  private static StateStore misreading(
      StateStore store,
      UnaryOperator<List<Allocation>> restored,
      UnaryOperator<List<Allocation>> written) {
    long startedAt = store.head().order().order();
    return new OverStore(store) {
      @Override
      public @Nullable VersionHeader header(Key key) {
        VersionHeader it = inner.header(key);
        if (it == null || !it.omitsValue()) {
          return it;
        }
        List<Allocation> found =
            (it.order() <= startedAt ? restored : written).apply(it.state().allocations());
        return new VersionHeader(it.order(), it.age(), it.lease(), it.valueBytes(), found);
      }
    };
  }
}
