package dev.ordinal.server.config;

import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.server.memory.MemoryLimits;

/**
 * Divides the memory of a replica. No verdict depends on it, so the replicas of a store may differ.
 * The launcher gives the JVM a heap of up to {@link #heapMaxMib}, and {@link #directMib}.
 *
 * <p>Invariant: the heap and the parts outside it fit into the total when all are at their limits.
 * The limits within the heap add up to more than the heap, so the placer yields to the others.
 *
 * @param totalMib the most memory that the replica takes
 * @param missingMib what the machine lacks of the total. The state's native caches give it up
 */
public record MemoryPlan(long totalMib, long missingMib) {
  /** Beyond this total, the JVM has enough: further memory goes to the state's native part. */
  private static final long JVM_GROWS_UNTIL_MIB = 4_096;

  private static final long DIRECT_MIB_MIN = 48;

  /** Classes, compiled code, stacks, the compiler, and what malloc has yet to return. */
  private static final long RUNTIME_MIB = 92;

  /** The memtables and the write batch of the log. */
  private static final long LOG_MIB = 16;

  /** The records that the journal keeps for subscribers. */
  private static final long RECENT_RECORDS_MIB = 16;

  /** The transactions that one event loop has yet to check. */
  private static final long UNCHECKED_MIB = 8;

  /** A single event loop gets a second one when it has many clients. */
  private static final int LOOPS_MIN = 2;

  /** The collector's tables take this fraction of the heap. */
  private static final int COLLECTOR_PART = 32;

  /** With less, the memtables would be flushed all the time. */
  private static final long STATE_OFF_HEAP_MIB_MIN = 24;

  public MemoryPlan(long totalMib) {
    this(totalMib, 0);
  }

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
    return StateMemory.of((heapMaxMib() << 20) / 8 * 3, (usedMib() - besideStateMib()) << 20);
  }

  /** The sum of all parts, once the caches have given up as much as they can. */
  long usedMib() {
    return Math.max(totalMib - missingMib, besideStateMib() + STATE_OFF_HEAP_MIB_MIN);
  }

  private long besideStateMib() {
    return heapMaxMib() + directMib() + overheadMib();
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

  /** The most heap of the write buffer, the recent records, and the unchecked transactions. */
  public long bufferBytes(int clientThreads) {
    StateMemory state = state();
    long others = RECENT_RECORDS_MIB + Math.max(LOOPS_MIN, clientThreads) * UNCHECKED_MIB;
    return state.heapBytes() - state.cacheBytes() + (others << 20);
  }

  /**
   * The most heap that the placer may hold while the other parts take {@code otherBytes}. It leaves
   * an eighth of the heap to the collector, but keeps an eighth of its own limit to go on placing.
   */
  public long placerBytes(long otherBytes) {
    long most = (Math.min(totalMib, JVM_GROWS_UNTIL_MIB) << 20) / 32 * 5;
    return Math.clamp((heapMaxMib() << 20) / 8 * 7 - otherBytes, most / 8, most);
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
