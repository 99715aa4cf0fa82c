package dev.ordinal.server.config;

import dev.ordinal.journal.store.StateMemory;
import dev.ordinal.server.memory.MemoryLimits;
import java.util.function.LongPredicate;

/**
 * Divides the memory of a replica. No verdict depends on it, so the replicas of a store may differ.
 * The launcher gives the JVM a heap of up to {@link #heapMaxMib}, and {@link #directMib}.
 *
 * @param totalMib the resident size that the replica plans for
 */
public record MemoryPlan(long totalMib) {
  /** Beyond this total, the JVM has enough: further memory goes to the state's native part. */
  private static final long JVM_GROWS_UNTIL_MIB = 4_096;

  private static final long DIRECT_MIB_MIN = 48;

  /** Compiled code, classes, stacks and the buffers of the log. */
  private static final long OVERHEAD_MIB = 120;

  public static MemoryPlan of(Profile profile) {
    return new MemoryPlan(profile.memoryMib());
  }

  /** The size of the heap under full load. */
  public long heapMib() {
    return Math.min(totalMib, JVM_GROWS_UNTIL_MIB) * 3 / 8;
  }

  /** The heap may grow to this while leases, sessions and connections are at their bounds. */
  long heapMaxMib() {
    return Math.min(totalMib, JVM_GROWS_UNTIL_MIB) * 5 / 8;
  }

  long directMib() {
    return Math.max(DIRECT_MIB_MIN, Math.min(totalMib, JVM_GROWS_UNTIL_MIB) / 16);
  }

  /** The largest share for the state that fits beside the JVM, and takes half its heap at most. */
  public StateMemory state() {
    long nativeBytes = (totalMib - heapMib() - directMib() - OVERHEAD_MIB) << 20;
    long heapBytes = heapMib() << 19;
    long mib =
        largest(
            StateMemory.BYTES_MIN >> 20,
            share -> {
              StateMemory state = StateMemory.of(share << 20);
              return state.offHeapBytes() <= nativeBytes && state.heapBytes() <= heapBytes;
            });
    return StateMemory.of(mib << 20);
  }

  /** The largest plan up to this one that {@code jvm} can hold, but at least {@code least}. */
  MemoryPlan within(JvmMemory jvm, MemoryPlan least) {
    return new MemoryPlan(largest(least.totalMib, mib -> jvm.holds(new MemoryPlan(mib))));
  }

  /** Bisects between {@code leastMib}, which counts as fitting, and the total. */
  private long largest(long leastMib, LongPredicate fits) {
    long low = leastMib;
    long high = totalMib;
    while (low < high) {
      long middle = (low + high + 1) / 2;
      if (fits.test(middle)) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** The most that the placer may hold. It fits between the heap's usual size and its limit. */
  public long placerBytes() {
    return (heapMaxMib() << 20) / 4;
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
