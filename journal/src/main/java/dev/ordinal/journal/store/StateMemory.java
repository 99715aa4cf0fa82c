package dev.ordinal.journal.store;

/**
 * The memory budget of the state. No answer depends on it, so replicas may differ.
 *
 * @param nativeBytes RocksDB's block cache, which the memtables are charged to
 * @param memtableBytes the part of it for the memtables of all column families
 * @param indexBytes the index of keys. It is outside the heap, and is allocated as keys arrive
 * @param cacheBytes the heap of the cache of values. It yields before the heap runs out
 * @param checkpointBytes the heap of the dirty keys at which a checkpoint is due
 */
public record StateMemory(
    long nativeBytes, long memtableBytes, long indexBytes, long cacheBytes, long checkpointBytes) {
  private static final long MIB = 1L << 20;

  /** The smallest budget that {@link #of} accepts, on the heap and outside it. */
  private static final long BYTES_MIN = 8 * MIB;

  /** For tools that open a state without serving it. Its index holds a million short keys. */
  public static final StateMemory SMALL =
      new StateMemory(72 * MIB, 36 * MIB, 80 * MIB, 40 * MIB, 12 * MIB);

  /** The write buffer holds up to three checkpoints, and writing one takes as much again. */
  private static final int BUFFER_CHECKPOINTS = 4;

  /** A restart rebuilds the dirty keys, so larger checkpoints would lengthen it. */
  private static final long CHECKPOINT_BYTES_MAX = 32 * MIB;

  private static final long CACHE_BYTES_MAX = 256 * MIB;
  private static final long MEMTABLE_BYTES_MAX = 128 * MIB;

  public StateMemory {
    if (memtableBytes < MIB || nativeBytes < 2 * memtableBytes) {
      throw new IllegalArgumentException(
          "memtables need at least 1 MiB and at most half of the native bytes, was %d of %d"
              .formatted(memtableBytes, nativeBytes));
    }
    if (indexBytes < 0 || cacheBytes < 0 || checkpointBytes < 1) {
      throw new IllegalArgumentException(
          "index and cache need 0 bytes or more and a checkpoint 1 or more, were %d, %d and %d"
              .formatted(indexBytes, cacheBytes, checkpointBytes));
    }
  }

  /**
   * Divides the budgets between the parts of the state. A large one is not all used on the heap.
   * Throws {@link IllegalArgumentException} if one is below 8 MiB.
   */
  public static StateMemory of(long heapBytes, long offHeapBytes) {
    if (Math.min(heapBytes, offHeapBytes) < BYTES_MIN) {
      throw new IllegalArgumentException(
          "the state needs at least %d MiB on the heap and outside it, was %d and %d MiB"
              .formatted(BYTES_MIN / MIB, heapBytes / MIB, offHeapBytes / MIB));
    }
    long checkpoint = Math.min(heapBytes * 2 / 15, CHECKPOINT_BYTES_MAX);
    long cache = Math.min(heapBytes - BUFFER_CHECKPOINTS * checkpoint, CACHE_BYTES_MAX);
    long blocks = Math.min(offHeapBytes / 3, 48 * MIB + offHeapBytes / 8);
    return new StateMemory(
        blocks, Math.min(blocks / 2, MEMTABLE_BYTES_MAX), offHeapBytes - blocks, cache, checkpoint);
  }

  /** The most live bytes on the Java heap. */
  public long heapBytes() {
    return BUFFER_CHECKPOINTS * checkpointBytes + cacheBytes;
  }

  /** The most bytes outside the heap. They do not count towards the JVM's direct memory. */
  public long offHeapBytes() {
    return nativeBytes + indexBytes;
  }
}
