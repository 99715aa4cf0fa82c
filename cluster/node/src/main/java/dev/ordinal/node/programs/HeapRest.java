package dev.ordinal.node.programs;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Turns the periodic collections of G1 off and on, as {@link CollectionPlan} decides. */
final class HeapRest {
  private static final String INTERVAL = "G1PeriodicGCInterval";
  private static final Duration PAUSE = Duration.ofSeconds(20);

  /** G1 counts the two pauses of a concurrent collection. */
  private static final int PAUSES_A_CYCLE = 2;

  private final HotSpotDiagnosticMXBean flags =
      ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
  private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private final CollectionPlan plan = new CollectionPlan();

  /** As the launcher has set it. */
  private final String interval = flags.getVMOption(INTERVAL).getValue();

  /** False if the operator has an interval of their own. */
  static boolean isWanted() {
    return Boolean.getBoolean("ordinal.heap.rests");
  }

  /** Returns the pause before the next call. */
  Duration look() {
    long pauses =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> collector.getName().equals("G1 Concurrent GC"))
            .mapToLong(GarbageCollectorMXBean::getCollectionCount)
            .sum();
    boolean isDue = plan.isDue(threads.getTotalThreadAllocatedBytes(), pauses / PAUSES_A_CYCLE);
    flags.setVMOption(INTERVAL, isDue ? interval : "0");
    return PAUSE;
  }
}
