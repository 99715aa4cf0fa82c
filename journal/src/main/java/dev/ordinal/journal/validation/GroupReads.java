package dev.ordinal.journal.validation;

import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The read set of a group, for lookups. */
final class GroupReads {
  private final Group group;

  /** Built for the first lookup. Blind writes and additions make none. */
  private @Nullable Set<Key> keys;

  GroupReads(Group group) {
    this.group = group;
  }

  boolean contain(Key key) {
    if (keys == null) {
      keys = HashSet.newHashSet(group.readKeys().size());
      for (ReadKey read : group.readKeys()) {
        keys.add(read.key());
      }
    }
    return keys.contains(key);
  }

  boolean contain(KeyRange range) {
    for (ReadRange read : group.readRanges()) {
      if (read.range().equals(range)) {
        return true;
      }
    }
    return false;
  }
}
