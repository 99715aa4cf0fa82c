package dev.ordinal.server.wiring;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells threads that work from threads that wait, by their processor time. That covers every step
 * of a long piece of work, and a thread that a disk blocks uses none.
 */
final class BusyThreads {
  /** A process under a low CPU limit, on a busy machine, still gets more than this share. */
  private static final int SHARE_DIVISOR = 50;

  private final ThreadMXBean meter = ManagementFactory.getThreadMXBean();
  private Map<Thread, Long> usedNanos = Map.of();

  /** The groups in which a thread has worked since the last call, which was {@code elapsed} ago. */
  Set<String> working(Map<String, List<Thread>> groups, Duration elapsed) {
    Map<Thread, Long> before = usedNanos;
    usedNanos = new HashMap<>();
    Set<String> working = new HashSet<>();
    groups.forEach((name, threads) -> {
      for (Thread thread : threads) {
        long used = meter.getThreadCpuTime(thread.threadId());
        usedNanos.put(thread, used);
        if ((used - before.getOrDefault(thread, used)) * SHARE_DIVISOR > elapsed.toNanos()) {
          working.add(name);
        }
      }
    });
    return working;
  }
}
