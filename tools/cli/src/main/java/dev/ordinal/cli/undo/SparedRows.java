package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.MachineRows;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Keeps a change of many keys away from the rows of machines, unless it names their prefix. Old
 * rows would lock machines out, and revive revoked tokens.
 */
public final class SparedRows {
  private static final KeyRange MACHINES = KeyRange.prefix(MachineRows.PREFIX);

  private final boolean areNamed;
  private final NamedKeys skipped = new NamedKeys();

  /** For a change of the keys under {@code prefix}, which may be empty. */
  public SparedRows(String prefix) {
    this.areNamed = prefix.startsWith(MachineRows.PREFIX);
  }

  public boolean contains(Key key) {
    return !areNamed && MACHINES.contains(key);
  }

  /** Passes the differences of all other keys on to {@code each}. */
  public Consumer<KeyDifference> skipping(Consumer<KeyDifference> each) {
    return difference -> {
      if (contains(difference.key())) {
        skipped.add(difference.key());
      } else {
        each.accept(difference);
      }
    };
  }

  /** Names the keys that were skipped, if any. */
  public void report(Consumer<String> say) {
    skipped.report(say, "left alone, because 'ordinal node' manages them: ", "");
  }

  /** Cuts these rows out of {@code range}, which neither starts nor ends at one of them. */
  public List<KeyRange> around(KeyRange range) {
    if (areNamed || !range.contains(MACHINES.start())) {
      return List.of(range);
    }
    KeyRange before = new KeyRange(range.start(), MACHINES.start());
    Key next = Objects.requireNonNull(MACHINES.end());
    return range.contains(next)
        ? List.of(before, new KeyRange(next, range.end()))
        : List.of(before);
  }
}
