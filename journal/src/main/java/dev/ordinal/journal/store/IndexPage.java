package dev.ordinal.journal.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A bucket of the {@link VersionIndex}: a slotted page of keys with their rows. The slots at the
 * front are a hash table with linear probing, and entries grow from the back. A removed entry
 * leaves a hole until the page is {@linkplain #drain rebuilt}. Not thread-safe.
 *
 * <pre>
 *   slot     16 bits of the key's hash, 16 bits of the entry's offset
 *   entry    length of the key (12 bits), length of the row (12 bits), key, row
 * </pre>
 */
final class IndexPage {
  static final int BYTES = 4 << 10;

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private static final int SLOTS = 112;
  private static final int SLOT_BYTES = Integer.BYTES;

  /** The space for entries. */
  static final int ROOM_BYTES = BYTES - SLOTS * SLOT_BYTES;

  /** An entry counts as at least this size, so that a tenth of the slots stays free. */
  private static final int ENTRY_BYTES_MIN = ROOM_BYTES / (SLOTS * 9 / 10);

  /** The content of a slot that was never used, and of one whose entry was removed. */
  private static final int FREE = 0;

  private static final int REMOVED = 1;
  private static final int OFFSET_MASK = 0xFFFF;
  private static final int LENGTH_BITS = 12;
  private static final int KEY_AT = Short.BYTES + 1;

  private final ByteBuffer slab;
  private final int base;

  /** The offset of the entry that was added last. */
  private int top = BYTES;

  /** The number of low bits of the hash that all its keys share. */
  int depth;

  /** Whether it ever dropped or refused a key. Only then may an existing key be missing. */
  boolean isLossy;

  /** A key with its row. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Entry(byte[] key, byte[] row) {
    /** The space that it takes in a page. */
    int bytes() {
      return Math.max(ENTRY_BYTES_MIN, KEY_AT + key.length + row.length);
    }
  }

  /** An empty page at {@code base} in {@code slab}, whose bytes must be 0. */
  IndexPage(ByteBuffer slab, int base) {
    this.slab = slab;
    this.base = base;
  }

  /** Returns the slot of {@code key}, or -1. */
  int slotOf(int hash, byte[] key) {
    for (int slot = home(hash); word(slot) != FREE; slot = next(slot)) {
      int word = word(slot);
      if (((word ^ hash) & ~OFFSET_MASK) == 0
          && word != REMOVED
          && keyLength(entry(slot)) == key.length
          && hasAt(entry(slot) + KEY_AT, key)) {
        return slot;
      }
    }
    return -1;
  }

  private boolean hasAt(int from, byte[] key) {
    int at = 0;
    while (at + Long.BYTES <= key.length && slab.getLong(from + at) == (long) LONGS.get(key, at)) {
      at += Long.BYTES;
    }
    while (at < key.length && slab.get(from + at) == key[at]) {
      at++;
    }
    return at == key.length;
  }

  private static int home(int hash) {
    return (hash >>> Short.SIZE) % SLOTS;
  }

  private static int next(int slot) {
    return slot == SLOTS - 1 ? 0 : slot + 1;
  }

  private int word(int slot) {
    return slab.getInt(base + slot * SLOT_BYTES);
  }

  private void setWord(int slot, int word) {
    slab.putInt(base + slot * SLOT_BYTES, word);
  }

  private int entry(int slot) {
    return base + (word(slot) & OFFSET_MASK);
  }

  private int keyLength(int entry) {
    return lengths(entry) >>> LENGTH_BITS;
  }

  private int rowLength(int entry) {
    return lengths(entry) & ((1 << LENGTH_BITS) - 1);
  }

  private int lengths(int entry) {
    return slab.getChar(entry) << Byte.SIZE | Byte.toUnsignedInt(slab.get(entry + Short.BYTES));
  }

  private void setLengths(int entry, int keyBytes, int rowBytes) {
    int lengths = keyBytes << LENGTH_BITS | rowBytes;
    slab.putChar(entry, (char) (lengths >>> Byte.SIZE)).put(entry + Short.BYTES, (byte) lengths);
  }

  byte[] row(int slot) {
    return rowAt(entry(slot));
  }

  private byte[] rowAt(int entry) {
    return copy(entry + KEY_AT + keyLength(entry), rowLength(entry));
  }

  private byte[] copy(int from, int length) {
    byte[] bytes = new byte[length];
    slab.get(from, bytes);
    return bytes;
  }

  /** Replaces the row in {@code slot}, unless the new one is longer. */
  boolean overwrite(int slot, byte[] row) {
    int entry = entry(slot);
    if (row.length > rowLength(entry)) {
      return false;
    }
    setLengths(entry, keyLength(entry), row.length);
    slab.put(entry + KEY_AT + keyLength(entry), row);
    return true;
  }

  void remove(int slot) {
    setWord(slot, REMOVED);
  }

  /** Adds a key that it lacks, if there is space. */
  boolean add(int hash, Entry entry) {
    if (entry.bytes() > top - SLOTS * SLOT_BYTES) {
      return false;
    }
    top -= entry.bytes();
    int at = base + top;
    setLengths(at, entry.key.length, entry.row.length);
    slab.put(at + KEY_AT, entry.key).put(at + KEY_AT + entry.key.length, entry.row);
    int slot = home(hash);
    while (word(slot) != FREE) {
      slot = next(slot);
    }
    setWord(slot, (hash & ~OFFSET_MASK) | top);
    return true;
  }

  /** Empties the page and returns its entries, the oldest first. */
  List<Entry> drain() {
    int[] offsets = new int[SLOTS];
    for (int slot = 0; slot < SLOTS; slot++) {
      offsets[slot] = word(slot) & OFFSET_MASK;
      setWord(slot, FREE);
    }
    Arrays.sort(offsets);
    List<Entry> entries = new ArrayList<>(SLOTS);
    for (int i = SLOTS - 1; i >= 0 && offsets[i] > REMOVED; i--) {
      int entry = base + offsets[i];
      entries.add(new Entry(copy(entry + KEY_AT, keyLength(entry)), rowAt(entry)));
    }
    top = BYTES;
    return entries;
  }
}
