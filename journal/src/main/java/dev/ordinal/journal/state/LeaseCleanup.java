package dev.ordinal.journal.state;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.validation.Claims;
import dev.ordinal.journal.validation.Write;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The writes that end some leases: their keys are deleted, and their claims released. */
final class LeaseCleanup {
  private final NavigableSet<Key> deleted = new TreeSet<>();

  /** The sum of the released claims on each counter. All these counters exist. */
  private final NavigableMap<Key, Long> claimed = new TreeMap<>();

  void delete(Key key) {
    deleted.add(key);
  }

  void releaseClaim(Key counter, long claim) {
    claimed.merge(counter, claim, Long::sum);
  }

  boolean isEmpty() {
    return deleted.isEmpty() && claimed.isEmpty();
  }

  /** Throws {@link IllegalArgumentException} if a counter would leave its bounds (I16, I26). */
  NavigableMap<Key, Write> writes(SlotView present) {
    NavigableMap<Key, Write> writes = new TreeMap<>();
    deleted.forEach(key -> writes.put(key, Write.DELETED));
    claimed.forEach((key, claim) -> {
      VersionHeader header = present.header(key);
      if (header == null
          || !(header.counter() instanceof KeyState.Counter(long value, var bounds))) {
        throw new IllegalStateException("%s has a claim, but is not a counter".formatted(key));
      }
      Claims others = Claims.unchanged(present.leases().claimed(key));
      KeyState counter = new KeyState.Counter(value - claim, bounds);
      writes.put(key, new Write(counter, Tenure.FOREVER, others));
    });
    return writes;
  }
}
