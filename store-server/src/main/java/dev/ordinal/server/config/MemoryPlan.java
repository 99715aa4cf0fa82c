package dev.ordinal.server.config;

import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.server.memory.MemoryLimits;

/**
 * Divides the memory of a replica. No verdict depends on it, so the replicas of a store may differ.
 * The launcher gives the JVM a heap of up to {@link #heapMaxMib}, and {@link #directMib}.
 *
 * <p>Invariant: the parts fit into the total when all of them are at their limits at once.
 *
 * @param totalMib the most memory that the replica takes
 */
public record MemoryPlan(long totalMib) {
  /** Beyond this total, the JVM has enough: further memory goes to the state's native part. */
  private static final long JVM_GROWS_UNTIL_MIB = 4_096;

  private static final long DIRECT_MIB_MIN = 48;

  /** Classes, compiled code, stacks, the compiler, and what malloc has yet to return. */
  private static final long RUNTIME_MIB = 92;

  /** The memtables and the write batch of the log. */
  private static final long LOG_MIB = 16;

  /** The collector's tables take this fraction of the heap. */
  private static final int COLLECTOR_PART = 32;

  public static MemoryPlan of(Profile profile) {
    return new MemoryPlan(profile.memoryMib());
  }

  /** The size of the heap under full load. */
  public long heapMib() {
    return Math.min(totalMib, JVM_GROWS_UNTIL_MIB) * 3 / 8;
  }

  /** The heap may grow to this while leases, sessions and connections are at their bounds. */
  long heapMaxMib() {
    return Math.min(totalMib, JVM_GROWS_UNTIL_MIB) / 2 - 16;
  }

  long directMib() {
    return Math.max(DIRECT_MIB_MIN, Math.min(totalMib, JVM_GROWS_UNTIL_MIB) / 16);
  }

  /** The native memory of all other parts. It is measured, and rounded up. */
  long overheadMib() {
    // About half of what a TLS connection counts for is BoringSSL's.
    long tlsMib = (clients().connectionBytesMax() >> 20) / 2;
    return RUNTIME_MIB + LOG_MIB + tlsMib + Math.ceilDiv(heapMaxMib(), COLLECTOR_PART);
  }

  /** The state gets up to 3/8 of the heap, and what the other parts leave outside it. */
  public StateMemory state() {
    long offHeapMib = totalMib - heapMaxMib() - directMib() - overheadMib();
    return StateMemory.of((heapMaxMib() << 20) / 8 * 3, offHeapMib << 20);
  }

  /** The largest plan up to this one that {@code jvm} can hold, but at least {@code least}. */
  MemoryPlan within(JvmMemory jvm, MemoryPlan least) {
    long low = least.totalMib;
    long high = totalMib;
    while (low < high) {
      long middle = (low + high + 1) / 2;
      if (jvm.holds(new MemoryPlan(middle))) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return new MemoryPlan(low);
  }

  /** The most heap that the placer may hold. */
  public long placerBytes() {
    return (Math.min(totalMib, JVM_GROWS_UNTIL_MIB) << 20) / 32 * 5;
  }

  /** The memory limits for client connections. */
  public MemoryLimits clients() {
    MemoryLimits heap = isLarge() ? MemoryLimits.LARGE : MemoryLimits.SMALL;
    long unsentBytes = (directMib() << 20) / 4 * 3;
    return new MemoryLimits(
        heap.connectionBytesMax(), heap.heapBytesMax(), unsentBytes, heap.connectionsMax());
  }

  /** The number of event loops for clients. Each may exceed the reply limits by one reply. */
  public int clientThreads(int processors) {
    return Math.clamp(processors / 2, 1, isLarge() ? 16 : 4);
  }

  boolean isLarge() {
    return totalMib >= Profile.LARGE.memoryMib();
  }
}
