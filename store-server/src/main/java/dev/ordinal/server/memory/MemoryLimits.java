package dev.ordinal.server.memory;

/**
 * The limits for all connections of one port together.
 *
 * @param connectionBytesMax the part of {@code heapBytesMax} for the connections themselves
 * @param heapBytesMax for the connections, their calls, and what these have received
 * @param unsentBytesMax of direct memory, for answers that the callers have not taken
 * @param connectionsMax the share of the files that the process may open
 */
public record MemoryLimits(
    long connectionBytesMax, long heapBytesMax, long unsentBytesMax, long connectionsMax) {
  private static final long MIB = 1L << 20;

  public static final MemoryLimits SMALL =
      new MemoryLimits(24 * MIB, 56 * MIB, 36 * MIB, FileLimit.OF_PROCESS.clients());
  public static final MemoryLimits LARGE =
      new MemoryLimits(96 * MIB, 256 * MIB, 96 * MIB, FileLimit.OF_PROCESS.clients());

  /** For the peer port. Consensus bounds what members send; this bounds other callers. */
  public static final MemoryLimits PEERS =
      new MemoryLimits(8 * MIB, 64 * MIB, Long.MAX_VALUE, FileLimit.OF_PROCESS.peers());

  /** Connections and calls stay below this, so that they leave capacity for the largest request. */
  long standingBytesMax() {
    return heapBytesMax / 8 * 5;
  }
}
