package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.validation.Modification;
import dev.ordinal.journal.validation.Modifications;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Broken variants of the verdict on versions: a suite that lets one live proves nothing. Each must
 * change the verdict on a transaction.
 */
final class MutantsTest {
  private static final MutantSearch SEARCH = new MutantSearch(runs(index -> new Broken(index) {}));

  @Test
  void theUnbrokenIndexIsNotCaught() {
    SEARCH.assertControlPasses();
  }

  /** What is written looks unchanged: the check was made by whoever proposed, and not again. */
  @Test
  void aCheckAtTheProposerInsteadOfAtApplyIsCaught() {
    assertBreaks(
        Check.VERDICT,
        1,
        index ->
            new Broken(index) {
              @Override
              public @Nullable Modification lastOf(Key key) {
                return null;
              }

              @Override
              public @Nullable Modification lastIn(KeyRange range, long after) {
                return null;
              }
            });
  }

  /** Off by one: what changed right after the snapshot counts as seen. */
  @Test
  void aComparisonThatIsOffByOneIsCaught() {
    assertBreaks(
        Check.VERDICT,
        1,
        index ->
            new Broken(index) {
              @Override
              public @Nullable Modification lastOf(Key key) {
                return earlier(super.lastOf(key));
              }
            });
    assertBreaks(
        Check.VERDICT,
        2,
        index ->
            new Broken(index) {
              @Override
              public @Nullable Modification lastIn(KeyRange range, long after) {
                return super.lastIn(range, after + 1);
              }
            });
  }

  @Test
  void aHorizonThatIsOffByOneIsCaught() {
    assertBreaks(
        Check.VERDICT,
        7,
        index ->
            new Broken(index) {
              @Override
              public long horizon() {
                return Math.max(0, super.horizon() - 1);
              }
            });
  }

  @Test
  void deletesMissingFromTheReadSetAreCaught() {
    assertBreaks(
        Check.VERDICT,
        1,
        index ->
            new Broken(index) {
              @Override
              public @Nullable Modification lastOf(Key key) {
                return unlessDeleted(super.lastOf(key));
              }
            });
    assertBreaks(
        Check.VERDICT,
        1,
        index ->
            new Broken(index) {
              @Override
              public @Nullable Modification lastIn(KeyRange range, long after) {
                return unlessDeleted(super.lastIn(range, after));
              }
            });
  }

  @Test
  void rangesMissingFromTheReadSetAreCaught() {
    assertBreaks(
        Check.VERDICT,
        1,
        index ->
            new Broken(index) {
              @Override
              public @Nullable Modification lastIn(KeyRange range, long after) {
                return null;
              }
            });
  }

  private static void assertBreaks(
      Check check, long knownSeed, UnaryOperator<Modifications> mutation) {
    SEARCH.assertBreaks(check, knownSeed, runs(mutation));
  }

  private static LongConsumer runs(UnaryOperator<Modifications> mutation) {
    return MutantSearch.runs(
        new JournalRun.Variant(6, (_, index) -> mutation.apply(index), UnaryOperator.identity()),
        new MemoryStores());
  }

  private static @Nullable Modification earlier(@Nullable Modification last) {
    return last == null ? null : new Modification(last.order() - 1, last.session(), last.deleted());
  }

  private static @Nullable Modification unlessDeleted(@Nullable Modification last) {
    return last == null || last.deleted() ? null : last;
  }

  /** The index, for a variant to break. */
  private abstract static class Broken implements Modifications {
    private final Modifications index;

    private Broken(Modifications index) {
      this.index = index;
    }

    @Override
    public long horizon() {
      return index.horizon();
    }

    @Override
    public long lastOrder() {
      return index.lastOrder();
    }

    @Override
    public long lastSession() {
      return index.lastSession();
    }

    @Override
    public @Nullable Modification lastOf(Key key) {
      return index.lastOf(key);
    }

    @Override
    public @Nullable Modification lastIn(KeyRange range, long after) {
      return index.lastIn(range, after);
    }
  }
}
