package dev.ordinal.cli.undo;

import java.util.function.Consumer;
import java.util.function.Predicate;

/** Turns the changes since a moment into the writes that undo them. */
public final class RevertedKeys {
  private final Predicate<KeyDifference> isLeftAlone;
  private final Lifetimes lifetimes;
  private final Consumer<KeyDifference> writes;
  private final NamedKeys leased = new NamedKeys();
  private final NamedKeys irreversible = new NamedKeys();
  private final NamedKeys withTimeToLive = new NamedKeys();

  /** {@code isLeftAlone} tells the changes that are skipped because they depend on a lease. */
  public RevertedKeys(
      Predicate<KeyDifference> isLeftAlone, Lifetimes lifetimes, Consumer<KeyDifference> writes) {
    this.isLeftAlone = isLeftAlone;
    this.lifetimes = lifetimes;
    this.writes = writes;
  }

  public void undo(KeyDifference change) {
    if (change.isOnlyUse()) {
      return;
    }
    if (isLeftAlone.test(change)) {
      leased.add(change.key());
      return;
    }
    KeyContent restored = lifetimes.restored(change.before());
    KeyDifference write = new KeyDifference(change.key(), change.after(), restored);
    if (write.givesTimeToLive() && write.isOnlyOtherEnd()) {
      irreversible.add(change.key());
      return;
    }
    if (write.givesTimeToLive()) {
      withTimeToLive.add(change.key());
    }
    writes.accept(write);
  }

  /** The keys that are written with a new time to live. */
  public NamedKeys withTimeToLive() {
    return withTimeToLive;
  }

  /** Names the keys that were skipped, if any. */
  public void report(Consumer<String> say) {
    leased.report(
        say, "left alone, because they depend on a lease: ", "; --expiring reverts them too");
    irreversible.report(
        say, "left alone, because their old lease or time to live cannot return: ", "");
  }
}
