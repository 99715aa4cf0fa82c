package dev.ordinal.server.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.List;

/**
 * Resizes the heap of this JVM as {@link HeapSizing} decides.
 *
 * <p>The G1 of Java 25 cannot be left to it. It grows a heap by the length of its pauses, so also
 * when other programs take the processors, and it keeps a large heap under light load. No flag sets
 * the size at run time, but a concurrent collection obeys the limits on the free share of the heap.
 */
public final class ElasticHeap {
  /** The launcher sets it together with the flags that this class needs. */
  private static final String PROPERTY = "ordinal.heap.elastic";

  private static final long LEAST_BYTES = 64 << 20;
  private static final int CLEANING_INTERVAL_MILLIS = 5_000;

  /** G1 grows the heap for live data until this share is free: less beyond the planned size. */
  private static final int FREE_PERCENT = 50;

  private static final int FREE_PERCENT_BEYOND_PLAN = 40;

  /** G1 counts garbage as used, so under load a higher share would grow even an ample heap. */
  private static final int FREE_PERCENT_IF_AMPLE = 10;

  private final HotSpotDiagnosticMXBean flags =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private final List<MemoryPoolMXBean> retaining =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getName().matches("G1 (Old Gen|Survivor Space)"))
          .toList();
  private final long plannedBytes;

  private ElasticHeap(long plannedBytes) {
    this.plannedBytes = Math.min(plannedBytes, Runtime.getRuntime().maxMemory());
  }

  /** Starts a daemon thread, unless the operator's options rule out an elastic heap. */
  public static void start(long plannedBytes) {
    ElasticHeap heap = new ElasticHeap(plannedBytes);
    if (Boolean.getBoolean(PROPERTY)
        && heap.isOn("UseG1GC")
        && heap.isOn("ExplicitGCInvokesConcurrent")) {
      Thread.ofPlatform().name("heap-sizing").daemon().start(heap::run);
    }
  }

  private void run() {
    HeapSizing sizing = new HeapSizing(Math.max(LEAST_BYTES, number("MinHeapSize")), plannedBytes);
    try {
      while (true) {
        HeapSizing.Use use = measureOneSecond();
        sizing.next(use).ifPresent(bytes -> resize(use, bytes));
        limitFreePercent(freePercentMin(sizing), 100);
        set("G1PeriodicGCInterval", sizing.isCleaning() ? CLEANING_INTERVAL_MILLIS : 0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private int freePercentMin(HeapSizing sizing) {
    long committed = Runtime.getRuntime().totalMemory();
    if (sizing.isAmple(committed)) {
      return FREE_PERCENT_IF_AMPLE;
    }
    return committed < plannedBytes ? FREE_PERCENT : FREE_PERCENT_BEYOND_PLAN;
  }

  private HeapSizing.Use measureOneSecond() throws InterruptedException {
    long before = threads.getTotalThreadAllocatedBytes();
    Thread.sleep(Duration.ofSeconds(1));
    return new HeapSizing.Use(
        Runtime.getRuntime().totalMemory(),
        retaining.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum(),
        retaining.stream().mapToLong(pool -> pool.getCollectionUsage().getUsed()).sum(),
        threads.getTotalThreadAllocatedBytes() - before);
  }

  /** Returns after a concurrent collection. The size is approximate. */
  private void resize(HeapSizing.Use use, long bytes) {
    // G1 counts whole regions, and the last one of each pool is partly filled.
    long occupied = use.retained() + retaining.size() * number("G1HeapRegionSize");
    int free = Math.clamp(100 - Math.ceilDiv(100 * occupied, bytes), 0, 99);
    if (bytes > use.committed()) {
      limitFreePercent(free, 100);
    } else {
      limitFreePercent(0, free);
    }
    System.gc();
  }

  /** The JVM refuses a minimum above the maximum, even for a moment. */
  private void limitFreePercent(int min, int max) {
    set("MaxHeapFreeRatio", 100);
    set("MinHeapFreeRatio", min);
    set("MaxHeapFreeRatio", max);
  }

  private boolean isOn(String flag) {
    return Boolean.parseBoolean(flags.getVMOption(flag).getValue());
  }

  private long number(String flag) {
    return Long.parseLong(flags.getVMOption(flag).getValue());
  }

  private void set(String flag, int value) {
    flags.setVMOption(flag, Integer.toString(value));
  }
}
