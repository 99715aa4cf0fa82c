package dev.ordinal.journal.store;

import com.carrotsearch.hppc.LongHashSet;
import java.util.BitSet;

/**
 * Consecutive collected records, and their <em>survivors</em>: the versions that no collected
 * record has superseded so far. Not thread-safe.
 *
 * <p>It keeps no keys. A record that wrote one version takes one bit. Of the others, each survivor
 * takes a fingerprint of 64 bits. Should two of these be equal, all versions of the span count as
 * survivors, so a collision can waste space, but cannot lose a value.
 */
final class RecordSpan {
  /** Odd, so that the versions of one key never have the same fingerprint. */
  private static final long ORDER_FACTOR = 0x9E3779B97F4A7C15L;

  private static final int OWN_BYTES = 256;

  private final long first;
  private long last;
  private long recordBytes;

  /** By order ID from {@link #first} on, the records whose only version survives. */
  private final BitSet soles = new BitSet();

  private LongHashSet fingerprints = new LongHashSet();
  private boolean hasCollided;

  /** The order ID of the version that was added last, and the hash of its key. */
  private long addedOrder;

  private long addedKey;

  /** An empty span that will begin with the record {@code first}. */
  RecordSpan(long first) {
    this.first = first;
    this.last = first - 1;
  }

  long first() {
    return first;
  }

  long last() {
    return last;
  }

  /** The size of its rows in the journal. */
  long recordBytes() {
    return recordBytes;
  }

  /** The estimated heap size. */
  long heapBytes() {
    return OWN_BYTES + soles.size() / Byte.SIZE + fingerprints.ramBytesAllocated();
  }

  /** Adds a version, by the hash of its key. Order IDs must not fall. */
  void add(long order, long keyHash) {
    if (order != addedOrder) {
      soles.set(offset(order));
    } else {
      if (soles.get(offset(order))) {
        soles.clear(offset(order));
        addFingerprint(order, addedKey);
      }
      addFingerprint(order, keyHash);
    }
    addedOrder = order;
    addedKey = keyHash;
  }

  private void addFingerprint(long order, long keyHash) {
    hasCollided |= !fingerprints.add(fingerprint(order, keyHash));
  }

  /** Ends the span with the record {@code order}, after rows of this many bytes. */
  void end(long order, long bytes) {
    last = order;
    recordBytes = bytes;
  }

  /** Notes that a later record has superseded one of its versions. */
  void supersede(long order, long keyHash) {
    if (soles.get(offset(order))) {
      soles.clear(offset(order));
    } else {
      fingerprints.remove(fingerprint(order, keyHash));
    }
  }

  /** Frees the memory of superseded versions, if they are the majority. */
  void trim() {
    if (fingerprints.size() > 0 && fingerprints.size() < fingerprints.keys.length / 4) {
      fingerprints = new LongHashSet(fingerprints);
    } else if (fingerprints.isEmpty()) {
      fingerprints.release();
    }
  }

  boolean hasSurvivors() {
    return hasCollided || !soles.isEmpty() || !fingerprints.isEmpty();
  }

  /** Whether one of its versions is a survivor. */
  boolean survives(long order, long keyHash) {
    return hasCollided
        || soles.get(offset(order))
        || fingerprints.contains(fingerprint(order, keyHash));
  }

  private int offset(long order) {
    return Math.toIntExact(order - first);
  }

  private static long fingerprint(long order, long keyHash) {
    return keyHash + order * ORDER_FACTOR;
  }
}
