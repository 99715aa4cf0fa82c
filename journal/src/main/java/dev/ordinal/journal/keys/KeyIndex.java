package dev.ordinal.journal.keys;

import dev.ordinal.journal.transaction.Key;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.security.SecureRandom;

/**
 * Finds by key where something lies. A place is a number from 1 on that the subclass understands;
 * the keys themselves lie there too. The index is two flat arrays (open addressing with linear
 * probing), so that a garbage collector has nothing to follow, whatever the number of keys.
 *
 * <p>Clients choose the keys. The hash depends on a secret of the process, so that nobody can
 * choose many keys with the same hash. No answer depends on it.
 */
public abstract class KeyIndex {
  private static final int CAPACITY_MIN = 64;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long SECRET = new SecureRandom().nextLong();
  private static final long FACTOR = new SecureRandom().nextLong() | 1;

  private int[] hashes = new int[CAPACITY_MIN];

  /** 0: nothing. */
  private long[] places = new long[CAPACITY_MIN];

  private int size;

  /** Whether what lies at {@code place} belongs to the key with these bytes. */
  protected abstract boolean isOf(long place, byte[] bytes, int from, int length);

  /** Where the last that was put of {@code key} lies; 0: nothing is known of it. */
  public final long find(Key key) {
    byte[] bytes = key.bytes();
    return places[slot(hash(bytes, 0, bytes.length), bytes)];
  }

  /** From now on what is known of {@code key} lies at {@code place}. */
  public final void put(Key key, long place) {
    byte[] bytes = key.bytes();
    int hash = hash(bytes, 0, bytes.length);
    int slot = slot(hash, bytes);
    boolean isNew = places[slot] == 0;
    hashes[slot] = hash;
    places[slot] = place;
    if (isNew && ++size > places.length / 2) {
      grow();
    }
  }

  /** Forgets the key with these bytes if it still lies at {@code place}. */
  public final void remove(byte[] bytes, int from, int length, long place) {
    int slot = hash(bytes, from, length) & (places.length - 1);
    while (places[slot] != place) {
      if (places[slot] == 0) {
        return;
      }
      slot = next(slot);
    }
    vacate(slot);
  }

  /** The slot of the key, or the free one where it belongs. */
  private int slot(int hash, byte[] bytes) {
    int slot = hash & (places.length - 1);
    while (places[slot] != 0
        && (hashes[slot] != hash || !isOf(places[slot], bytes, 0, bytes.length))) {
      slot = next(slot);
    }
    return slot;
  }

  private int next(int slot) {
    return (slot + 1) & (places.length - 1);
  }

  /** Moves those up that were put behind this one because it was taken. */
  private void vacate(int slot) {
    int mask = places.length - 1;
    int free = slot;
    for (int i = next(free); places[i] != 0; i = next(i)) {
      if (((i - hashes[i]) & mask) >= ((i - free) & mask)) {
        hashes[free] = hashes[i];
        places[free] = places[i];
        free = i;
      }
    }
    places[free] = 0;
    size--;
  }

  private void grow() {
    int[] oldHashes = hashes;
    long[] oldPlaces = places;
    hashes = new int[2 * oldHashes.length];
    places = new long[2 * oldPlaces.length];
    for (int i = 0; i < oldPlaces.length; i++) {
      if (oldPlaces[i] != 0) {
        int slot = oldHashes[i] & (places.length - 1);
        while (places[slot] != 0) {
          slot = next(slot);
        }
        hashes[slot] = oldHashes[i];
        places[slot] = oldPlaces[i];
      }
    }
  }

  static int hash(byte[] bytes, int from, int length) {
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

  /** Both halves of the product, one over the other. */
  private static long mixed(long word) {
    return Math.unsignedMultiplyHigh(word, FACTOR) ^ word * FACTOR;
  }
}
