package dev.ordinal.journal.store;

/**
 * The memory budget of the state.
 *
 * @param nativeBytes RocksDB's block cache, which the memtables are charged to
 * @param memtableBytes the part of it for the memtables of all column families
 * @param readCacheBytes the heap of the cache for clients' reads
 * @param applyCacheBytes the heap of the apply thread's cache
 */
public record StateMemory(
    long nativeBytes, long memtableBytes, long readCacheBytes, long applyCacheBytes) {
  private static final long MIB = 1L << 20;

  /** For a replica that stays under 512 MiB resident. */
  public static final StateMemory SMALL = new StateMemory(96 * MIB, 40 * MIB, 8 * MIB, 24 * MIB);

  /** For a machine of its own with a few GiB. */
  public static final StateMemory LARGE = new StateMemory(384 * MIB, 128 * MIB, 96 * MIB, 64 * MIB);

  public StateMemory {
    boolean caches = readCacheBytes >= 0 && applyCacheBytes >= 0;
    if (memtableBytes < MIB || !caches || nativeBytes < 2 * memtableBytes) {
      throw new IllegalArgumentException(
          ("memtables need at least 1 MiB and at most half of the native bytes, was %d of %d;"
                  + " the read and apply caches need 0 bytes or more, were %d and %d")
              .formatted(memtableBytes, nativeBytes, readCacheBytes, applyCacheBytes));
    }
  }
}
