package dev.ordinal.journal.keys;

import dev.ordinal.journal.transaction.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;

/**
 * A hash index from keys to positions in the subclass's storage, which also holds the keys. A
 * position is never 0. The index uses open addressing with linear probing in two primitive arrays,
 * so the garbage collector has no references to trace.
 *
 * <p>Clients choose the keys, so the hash is seeded with a random secret against hash flooding. No
 * result depends on the seed. The hash multiplies and folds, and is not cryptographic. It takes
 * less than a tenth of the time of Guava's SipHash and allocates nothing, which saves 2 to 5 % of a
 * commit's processor time ({@code KeyHashBenchmark}).
 */
public abstract class KeyIndex {
  private static final int CAPACITY_MIN = 64;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long SECRET = new SecureRandom().nextLong();
  private static final long FACTOR = new SecureRandom().nextLong() | 1;

  private int[] hashes = new int[CAPACITY_MIN];

  /** 0 marks a free slot. */
  private long[] positions = new long[CAPACITY_MIN];

  private int size;

  /** Whether the entry at {@code position} has this key. */
  protected abstract boolean matches(long position, byte[] bytes, int from, int length);

  /** Returns the position of {@code key}, or 0 if it is absent. */
  public final long find(Key key) {
    byte[] bytes = key.bytes();
    return positions[slot(hash(bytes, 0, bytes.length), bytes)];
  }

  /** Maps {@code key} to {@code position}. */
  public final void put(Key key, long position) {
    byte[] bytes = key.bytes();
    int hash = hash(bytes, 0, bytes.length);
    int slot = slot(hash, bytes);
    boolean isNew = positions[slot] == 0;
    hashes[slot] = hash;
    positions[slot] = position;
    if (isNew && ++size > positions.length / 2) {
      grow();
    }
  }

  /** Removes this key if it still maps to {@code position}. */
  public final void remove(byte[] bytes, int from, int length, long position) {
    int slot = hash(bytes, from, length) & (positions.length - 1);
    while (positions[slot] != position) {
      if (positions[slot] == 0) {
        return;
      }
      slot = next(slot);
    }
    vacate(slot);
  }

  /** The slot of the key, or the free one where it belongs. */
  private int slot(int hash, byte[] bytes) {
    int slot = hash & (positions.length - 1);
    while (positions[slot] != 0
        && (hashes[slot] != hash || !matches(positions[slot], bytes, 0, bytes.length))) {
      slot = next(slot);
    }
    return slot;
  }

  private int next(int slot) {
    return (slot + 1) & (positions.length - 1);
  }

  /** Backward-shift deletion: closes the gap in the probe sequence, so no tombstone is needed. */
  private void vacate(int slot) {
    int mask = positions.length - 1;
    int free = slot;
    for (int i = next(free); positions[i] != 0; i = next(i)) {
      if (((i - hashes[i]) & mask) >= ((i - free) & mask)) {
        hashes[free] = hashes[i];
        positions[free] = positions[i];
        free = i;
      }
    }
    positions[free] = 0;
    size--;
  }

  private void grow() {
    int[] oldHashes = hashes;
    long[] oldPositions = positions;
    hashes = new int[2 * oldHashes.length];
    positions = new long[2 * oldPositions.length];
    for (int i = 0; i < oldPositions.length; i++) {
      if (oldPositions[i] != 0) {
        int slot = oldHashes[i] & (positions.length - 1);
        while (positions[slot] != 0) {
          slot = next(slot);
        }
        hashes[slot] = oldHashes[i];
        positions[slot] = oldPositions[i];
      }
    }
  }

  /** The seeded hash of a key. It differs between processes. */
  public static int hash(byte[] bytes, int from, int length) {
    long hash = SECRET + length;
    int at = from;
    int end = from + length;
    for (; at <= end - Long.BYTES; at += Long.BYTES) {
      hash = mixed(hash ^ (long) LONGS.get(bytes, at));
    }
    long rest = 0;
    for (; at < end; at++) {
      rest = rest << Byte.SIZE | (bytes[at] & 0xFF);
    }
    return (int) (mixed(hash ^ rest) >>> Integer.SIZE);
  }

  /** XORs the two halves of the 128-bit product. */
  private static long mixed(long word) {
    return Math.unsignedMultiplyHigh(word, FACTOR) ^ word * FACTOR;
  }
}
