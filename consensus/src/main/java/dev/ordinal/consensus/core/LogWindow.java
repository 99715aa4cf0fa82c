package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of the log, in memory: entries {@code base + 1} through {@code length}, without gaps.
 * What lies at or below the base is on disk only. Invariants: {@code base ≤ length}; each entry's
 * hash follows from the one before (I10).
 */
final class LogWindow {
  private static final int CAPACITY_MIN = 64;

  /** The approximate memory of an entry, without its payload. */
  private static final long OVERHEAD_BYTES = 128;

  /*
   * Two ring buffers, indexed by the low bits of the slot. bytesThrough holds prefix sums, so the
   * size of a range of slots costs one subtraction.
   */
  private @Nullable LoggedEntry[] entries = new @Nullable LoggedEntry[CAPACITY_MIN];
  private long[] bytesThrough = new long[CAPACITY_MIN];

  /** The last slot that is not in memory. */
  private long base;

  /** The hash of the log through the base. */
  private EntryHash baseHash;

  /** The last slot of the log. */
  private long length;

  /** An empty window on a log that ends at {@code base}. */
  LogWindow(long base, EntryHash baseHash) {
    this.base = base;
    this.baseHash = baseHash;
    this.length = base;
  }

  long base() {
    return base;
  }

  long length() {
    return length;
  }

  LoggedEntry get(long slot) {
    InvariantViolation.check(slot > base, "wanted slot > base", slot, base);
    InvariantViolation.check(slot <= length, "wanted slot ≤ length", slot, length);
    LoggedEntry entry = entries[index(slot)];
    if (entry == null) {
      throw new InvariantViolation("the window is without gaps", slot);
    }
    return entry;
  }

  /** The hash of the log through {@code slot}, from the base on. */
  EntryHash hash(long slot) {
    return slot == base ? baseHash : get(slot).hash();
  }

  /** Whether the log has {@code entry} at its slot, which must be above the base. */
  boolean holds(LoggedEntry entry) {
    return entry.slot() <= length && get(entry.slot()).hash().equals(entry.hash());
  }

  /** Entries {@code from} through {@code through}, as a copy. */
  List<LoggedEntry> entries(long from, long through) {
    List<LoggedEntry> copy = new ArrayList<>((int) Math.max(0, through - from + 1));
    for (long slot = from; slot <= through; slot++) {
      copy.add(get(slot));
    }
    return copy;
  }

  /** The memory that {@code logged} takes. */
  static long bytes(LoggedEntry logged) {
    return OVERHEAD_BYTES + logged.entry().plainLength();
  }

  /** The memory of the entries after slot {@code after}, through slot {@code through}. */
  long bytesBetween(long after, long through) {
    return through <= after ? 0 : totalThrough(through) - totalThrough(after);
  }

  /** Appends {@code logged}, which must have the next slot and continue the hash chain. */
  void append(LoggedEntry logged) {
    InvariantViolation.check(
        logged.slot() == length + 1, "appended slot = length + 1", logged.slot(), length);
    long total = totalThrough(length) + bytes(logged);
    if (length - base == entries.length - 1) {
      grow();
    }
    length++;
    entries[index(length)] = logged;
    bytesThrough[index(length)] = total;
  }

  /** Forgets everything from {@code slot} on. */
  void truncateFrom(long slot) {
    InvariantViolation.check(slot > base, "truncated slot > base", slot, base);
    while (length >= slot) {
      entries[index(length)] = null;
      length--;
    }
  }

  /**
   * Evicts applied entries that every member has. It evicts more applied entries, oldest first,
   * while the decided entries in memory exceed {@code bytesMax}.
   */
  void trim(long applied, long heldByAll, long decided, long bytesMax) {
    while (base < applied && (base < heldByAll || bytesBetween(base, decided) > bytesMax)) {
      long dropped = base + 1;
      baseHash = get(dropped).hash();
      entries[index(dropped)] = null;
      base = dropped;
    }
  }

  private long totalThrough(long slot) {
    return bytesThrough[index(slot)];
  }

  private int index(long slot) {
    return (int) (slot & (entries.length - 1));
  }

  private void grow() {
    @Nullable LoggedEntry[] oldEntries = entries;
    long[] oldBytes = bytesThrough;
    entries = new @Nullable LoggedEntry[oldEntries.length * 2];
    bytesThrough = new long[oldBytes.length * 2];
    for (long slot = base; slot <= length; slot++) {
      int old = (int) (slot & (oldEntries.length - 1));
      entries[index(slot)] = oldEntries[old];
      bytesThrough[index(slot)] = oldBytes[old];
    }
  }
}
