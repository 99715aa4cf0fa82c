package dev.ordinal.agent;

import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.UseCounters;
import java.util.Optional;

/** The counters of a container. They outlast its run, and their time never falls. Thread-safe. */
final class CountedRun {
  private final RunningContainer.Gauge gauge;
  private Optional<UseCounters> known;

  /** The time that the gauge lacks: of earlier runs, and of processes that nobody has reaped. */
  private long lostNanos;

  private boolean hasFallen;
  private boolean isCurrent;

  CountedRun(RunningContainer.Gauge gauge, Optional<UseCounters> earlierRuns) {
    this.gauge = gauge;
    this.known = earlierRuns;
    this.lostNanos = earlierRuns.map(UseCounters::cpuNanos).orElse(0L);
  }

  Optional<UseCounters> read() throws InterruptedException {
    return note(gauge.read());
  }

  private synchronized Optional<UseCounters> note(Optional<UseCounters> reading) {
    isCurrent = reading.isPresent();
    known = isCurrent ? reading.map(this::rising) : known.map(UseCounters::ended);
    return known;
  }

  /** One low reading may only have missed a child that was being reaped. */
  private UseCounters rising(UseCounters now) {
    long before = known.map(UseCounters::cpuNanos).orElse(0L);
    long fall = Math.max(0, before - lostNanos - now.cpuNanos());
    lostNanos += hasFallen ? fall : 0;
    hasFallen = fall > 0 && !hasFallen;
    return new UseCounters(
        Math.max(before, lostNanos + now.cpuNanos()), now.memoryBytes(), now.peakBytes());
  }

  synchronized boolean wasRead() {
    return known.isPresent();
  }

  /** Returns whether the last reading has succeeded. */
  synchronized boolean isCurrent() {
    return isCurrent;
  }
}
