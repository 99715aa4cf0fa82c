package dev.ordinal.journal.store;

/**
 * The memory budget of the state. No answer depends on it, so replicas may differ.
 *
 * @param nativeBytes RocksDB's block cache, which the memtables are charged to
 * @param memtableBytes the part of it for the memtables of all column families
 * @param indexBytes the index of keys. It is outside the heap, and is allocated as keys arrive
 * @param cacheBytes the heap of the cache of values
 * @param checkpointBytes the heap of the dirty keys at which a checkpoint is due
 */
public record StateMemory(
    long nativeBytes, long memtableBytes, long indexBytes, long cacheBytes, long checkpointBytes) {
  private static final long MIB = 1L << 20;

  /** The smallest budget that {@link #of} accepts. */
  public static final long BYTES_MIN = 16 * MIB;

  /** Its index holds a million short keys. For a replica that stays under 512 MiB resident. */
  public static final StateMemory SMALL = of(240 * MIB);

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
   * Divides {@code bytes} between the parts of the state. The index gets what the others leave.
   * Throws {@link IllegalArgumentException} below {@link #BYTES_MIN}.
   */
  public static StateMemory of(long bytes) {
    if (bytes < BYTES_MIN) {
      throw new IllegalArgumentException(
          "the state needs at least %d MiB of memory, was %d MiB"
              .formatted(BYTES_MIN / MIB, bytes / MIB));
    }
    long checkpoint = Math.min(bytes / 20, CHECKPOINT_BYTES_MAX);
    long cache = Math.min(bytes / 6, CACHE_BYTES_MAX);
    long blocks = Math.min(bytes * 3 / 10, 48 * MIB + bytes / 8);
    long index = bytes - BUFFER_CHECKPOINTS * checkpoint - cache - blocks;
    return new StateMemory(
        blocks, Math.min(blocks / 2, MEMTABLE_BYTES_MAX), index, cache, checkpoint);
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
