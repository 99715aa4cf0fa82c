package dev.ordinal.journal.store;

/**
 * Statistics of the index of keys.
 *
 * @param keys its entries. Unless it is complete, they include keys that are known not to exist
 * @param bytes the memory that it has allocated
 * @param bytesMax the memory that it may allocate
 * @param isComplete whether it is loaded, and has never evicted a key
 * @param misses the lookups that it could not answer, since the store was opened
 */
public record IndexFigures(long keys, long bytes, long bytesMax, boolean isComplete, long misses) {
  /** The figures of a store without an index. */
  public static final IndexFigures NONE = new IndexFigures(0, 0, 0, false, 0);
}
