package dev.ordinal.cli.undo;

import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.admin.LeaseTrace;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Turns the changes since a moment into the writes that undo them. */
public final class RevertedKeys {
  private final @Nullable ExpiringKeys leftAlone;
  private final Lifetimes lifetimes;
  private final PastRows then;
  private final PastRows now;
  private final Consumer<KeyDifference> writes;
  private final RowBatches<KeyDifference> batches = new RowBatches<>(this::undoAll);
  private final NamedKeys leased = new NamedKeys();
  private final NamedKeys irreversible = new NamedKeys();
  private final NamedKeys untraced = new NamedKeys();

  /** {@code leftAlone} is null if the keys that depend on a lease are reverted too. */
  public RevertedKeys(
      @Nullable ExpiringKeys leftAlone,
      Lifetimes lifetimes,
      PastRows then,
      PastRows now,
      Consumer<KeyDifference> writes) {
    this.leftAlone = leftAlone;
    this.lifetimes = lifetimes;
    this.then = then;
    this.now = now;
    this.writes = writes;
  }

  /** Its write, if any, is passed on by {@link #flush} at the latest. */
  public void undo(KeyDifference change) {
    if (change.isOnlyOtherTimeToLive() ? leftAlone != null : change.isOnlyUse()) {
      return;
    }
    if (leftAlone != null && leftAlone.affects(change)) {
      leased.add(change.key());
    } else {
      batches.add(change, change.key(), change.before(), change.after());
    }
  }

  public void flush() {
    batches.flush();
  }

  private void undoAll(List<KeyDifference> changes) {
    var past = then.traces(traced(changes, KeyDifference::before));
    var present = now.traces(traced(changes, KeyDifference::after));
    changes.forEach(each -> revert(each, past.apply(each.key()), present.apply(each.key())));
  }

  private static List<Key> traced(
      List<KeyDifference> changes, Function<KeyDifference, @Nullable KeyContent> side) {
    return changes.stream()
        .filter(each -> KeyContent.needsTrace(side.apply(each)))
        .map(KeyDifference::key)
        .toList();
  }

  private void revert(KeyDifference change, LeaseTrace past, LeaseTrace present) {
    KeyContent wanted = lifetimes.restored(change.before(), past);
    if (wanted != null && wanted.content() instanceof Counter counter) {
      if (past.claimed().isEmpty()) {
        untraced.add(change.key());
        return;
      }
      wanted =
          KeyContent.permanent(Stored.of(LiveRows.unclaimed(counter, past.claimed().getAsLong())));
    }
    if (leftAlone != null && (past.claimed().orElse(0) != 0 || present.claimed().orElse(0) != 0)) {
      leased.add(change.key());
      return;
    }
    KeyDifference write = LiveRows.write(change.key(), change.after(), present, wanted);
    if (LiveRows.keepsItsEnd(write, present)) {
      if (!change.isOnlyOtherTimeToLive()) {
        irreversible.add(change.key());
      }
    } else if (write.isOnlyOtherTimeToLive() || !write.isOnlyUse()) {
      writes.accept(write);
    }
  }

  /** Names the keys that were skipped, if any. */
  public void report(Consumer<String> say) {
    leased.report(
        say, "left alone, because they depend on a lease: ", "; --expiring reverts them too");
    irreversible.report(
        say, "left alone, because their old lease or time to live cannot return: ", "");
    untraced.report(
        say,
        "left alone, because the store cannot tell their claims at that moment: ",
        "; --from reads them from a backup");
  }
}
