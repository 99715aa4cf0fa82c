package dev.ordinal.node.programs;

/**
 * Decides when a quiet heap is worth a periodic collection. Each one marks all live objects, so an
 * idle program should not repeat it for nothing. For one thread.
 */
final class CollectionPlan {
  /** Less than this is left to the ordinary collections. */
  private static final long ALLOCATED_BYTES_MIN = 64 << 20;

  /** The first one finds the garbage, and the second gives its regions back. */
  private static final int CYCLES = 2;

  private long allocatedBefore;
  private long cyclesUntil;

  /**
   * Returns whether periodic collections should be on.
   *
   * @param allocatedBytes since the start of the process
   * @param cycles the concurrent collections since then
   */
  boolean isDue(long allocatedBytes, long cycles) {
    if (allocatedBytes - allocatedBefore >= ALLOCATED_BYTES_MIN) {
      allocatedBefore = allocatedBytes;
      cyclesUntil = cycles + CYCLES;
    }
    return cycles < cyclesUntil;
  }
}
