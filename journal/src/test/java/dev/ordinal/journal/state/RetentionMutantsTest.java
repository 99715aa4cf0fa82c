package dev.ordinal.journal.state;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Broken retention: each variant must break the check that it names. */
final class RetentionMutantsTest {
  private static final MutantSearch SEARCH = new MutantSearch(runs(OverStore::new));

  private static final JournalRun.Variant WITHOUT_HOLDS =
      new JournalRun.Variant(
          6,
          (stored, index) -> index,
          command ->
              command instanceof Command.Retain(RetentionChange.PlaceHold(String name, _, _))
                  ? new Command.Retain(new RetentionChange.ReleaseHold(name))
                  : command);

  @Test
  void theUnbrokenStoreIsNotCaught() {
    SEARCH.assertControlPasses();
  }

  @Test
  void aFloorThatPassesAHoldIsCaught() {
    SEARCH.assertBreaks(Check.RETENTION, 2, MutantSearch.runs(WITHOUT_HOLDS, new MemoryStores()));
  }

  @Test
  void collectingTheRecordAfterTheFloorIsCaught() {
    assertBreaks(
        Check.COLLECTION_LIMIT,
        1,
        inner ->
            new OverStore(inner) {
              @Override
              public boolean collect(long through) {
                long beyond = Math.min(through + 1, inner.head().order().order());
                return inner.collect(beyond);
              }
            });
  }

  @Test
  void collectingWhatVerdictsStillNeedIsCaught() {
    assertBreaks(
        Check.COLLECTION_LIMIT,
        1,
        inner ->
            new OverStore(inner) {
              @Override
              public boolean collect(long through) {
                return inner.collect(inner.head().retention().floor());
              }
            });
  }

  /** The cursor moves, and what it says is gone is not. */
  @Test
  void aCursorWithoutItsDeletesIsCaught() {
    assertBreaks(
        Check.REMOVED_VERSIONS,
        20,
        inner ->
            new OverStore(inner) {
              private long through;

              @Override
              public boolean collect(long wanted) {
                boolean more = wanted > through;
                through = Math.max(through, wanted);
                return more;
              }

              @Override
              public long collectedThrough() {
                return through;
              }
            });
  }

  /** Files go at once, and the cursor that they went by does not survive the crash. */
  @Test
  void journalFilesDroppedBeforeTheirCursorIsDurableAreCaught() {
    MemoryStores memory = new MemoryStores();
    JournalRun.Stores stores =
        new JournalRun.Stores() {
          @Override
          public StateStore create(Head initial) {
            return new Dropping(memory.create(initial), 0);
          }

          @Override
          public StateStore crash(StateStore store, RandomGenerator random) {
            Dropping before = (Dropping) store;
            return new Dropping(memory.crash(before.inner, random), before.dropped);
          }
        };
    SEARCH.assertBreaks(
        Check.RECORDS_AFTER_CURSOR, 69, MutantSearch.runs(JournalRun.INDEXED, stores));
  }

  private static void assertBreaks(
      Check check, long knownSeed, UnaryOperator<StateStore> mutation) {
    SEARCH.assertBreaks(check, knownSeed, runs(mutation));
  }

  private static LongConsumer runs(UnaryOperator<StateStore> mutation) {
    return MutantSearch.runs(JournalRun.INDEXED, over(mutation));
  }

  private static JournalRun.Stores over(UnaryOperator<StateStore> mutation) {
    MemoryStores memory = new MemoryStores();
    return new JournalRun.Stores() {
      @Override
      public StateStore create(Head initial) {
        return mutation.apply(memory.create(initial));
      }

      @Override
      public StateStore crash(StateStore store, RandomGenerator random) {
        return mutation.apply(memory.crash(((OverStore) store).inner, random));
      }
    };
  }

  /** Has no records that were ever collected, crash or not. */
  private static final class Dropping extends OverStore {
    private long dropped;

    private Dropping(StateStore inner, long dropped) {
      super(inner);
      this.dropped = dropped;
    }

    @Override
    public boolean collect(long through) {
      boolean more = inner.collect(through);
      dropped = Math.max(dropped, inner.collectedThrough());
      return more;
    }

    @Override
    public List<JournalRecord> recordsAfter(long afterOrder, int countMax) {
      if (afterOrder < dropped) {
        throw new NotRetained(afterOrder, dropped, inner.head().order().order());
      }
      return inner.recordsAfter(afterOrder, countMax);
    }
  }
}
