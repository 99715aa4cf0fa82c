package dev.ordinal.bench.compare;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** The wait for the background work of the last system, which would slow the next one. */
final class Rest {
  /** Longer than the period of Ordinal's garbage collection. */
  private static final Duration LOOK = Duration.ofMillis(600);

  private static final int LOOKS_MAX = 5;

  /** Replicas that together use less than a third of a processor are at rest. */
  private static final Duration CPU_MAX = LOOK.dividedBy(3);

  private Rest() {}

  /** Waits up to 3 s. A system that is measured alone gets no rest. */
  static void await(int systems) throws InterruptedException {
    for (int look = 0; systems > 1 && look < LOOKS_MAX; look++) {
      Duration before = cpuOfReplicas();
      Thread.sleep(LOOK);
      if (cpuOfReplicas().minus(before).compareTo(CPU_MAX) < 0) {
        return;
      }
    }
  }

  private static Duration cpuOfReplicas() {
    long self = ProcessHandle.current().pid();
    return Duration.of(
        ProcessTree.cpuMicros(self) - ProcessUsage.of(self).cpuMicros(), ChronoUnit.MICROS);
  }
}
