package dev.ordinal.server.backlog;

import java.time.Duration;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * Learns what work costs from the slots that are applied. The cost is the time of the slowest
 * stage, be that the state machine, the disk or the network. The latency of a decision is no cost,
 * because any number of proposals can wait for it together.
 */
final class CostModel {
  /** The work that a new proposal may find ahead of it. */
  private static final long BACKLOG_NANOS = Duration.ofMillis(50).toNanos();

  /** How much measured time it takes to halve the weight of all earlier measurements. */
  private static final double MEMORY_NANOS = Duration.ofMillis(250).toNanos();

  /** A replica that has just started runs interpreted code. */
  private static final double FIRST_SLOWDOWN = 10;

  private static final double SLOWDOWN_MAX = 1_000;

  /** A slot counts as at most this many times its estimate, so that a pause teaches little. */
  private static final int SURPRISE_MAX = 8;

  /** After this, the latency counts as 0. The window then drains, and it can be measured again. */
  private static final long LATENCY_VALID_NANOS = Duration.ofSeconds(15).toNanos();

  /** The latency is measured from few decisions, which may have been quick ones. */
  private static final long LATENCY_MARGIN_NANOS_MAX = Duration.ofMillis(100).toNanos();

  private double measuredNanos = FIRST_SLOWDOWN * BACKLOG_NANOS / 100;
  private double nominalNanos = BACKLOG_NANOS / 100.0;
  private double slowdown = FIRST_SLOWDOWN;

  /** What an open-ended proposal has lately cost. It rises at once, and falls slowly. */
  private long openEndedNanos = BACKLOG_NANOS;

  /** The part of its time for which applying has lately had a processor. */
  private double processorShare = 1;

  private long latencyNanos;
  private long lastLatencyNanos;
  private long bareLatencyNanos;
  private long latencyTimedNanos;
  private long lastAppliedNanos;

  CostModel(long nowNanos) {
    this.latencyTimedNanos = nowNanos;
    this.lastAppliedNanos = nowNanos;
  }

  /** The time that work of this nominal cost takes now. */
  long scaled(long nanos) {
    return (long) (nanos * slowdown);
  }

  long estimate(Work work) {
    return scaled(work.nanos()) + (work.isOpenEnded() ? openEndedNanos : 0);
  }

  /**
   * The work that may be in flight: the backlog, and enough to hide the latency. On busy processors
   * most of the latency is a wait for them, which more work in flight would only lengthen.
   */
  long windowNanos() {
    return BACKLOG_NANOS + (long) (hiddenNanos() * processorShare);
  }

  /** A sync may wait for another, so a decision under load takes twice the latency. */
  private long hiddenNanos() {
    return 2 * latencyNanos + Math.min(2 * latencyNanos, LATENCY_MARGIN_NANOS_MAX);
  }

  /** The part of a window that may be undecided. */
  long undecidedNanos() {
    return windowNanos() - BACKLOG_NANOS / 2;
  }

  /**
   * A decision took {@code nanos}. A single slow one, as after a pause, changes nothing. Unless it
   * {@code isBare}, most of it may be the work of moving bytes, which must not widen the window.
   */
  void timed(long nanos, boolean isBare, long nowNanos) {
    long sample = isBare ? nanos : Math.clamp(bareLatencyNanos, nanos / 4, nanos);
    latencyNanos = Math.min(sample, lastLatencyNanos);
    lastLatencyNanos = sample;
    bareLatencyNanos = isBare ? latencyNanos : bareLatencyNanos;
    latencyTimedNanos = nowNanos;
  }

  /**
   * Divides the time of a slot among its {@code entries}, and passes each part to {@code charge}.
   */
  void applied(List<Entry> entries, ApplyTime time, long nowNanos, ObjLongConsumer<Entry> charge) {
    long sinceLast = nowNanos - lastAppliedNanos;
    lastAppliedNanos = nowNanos;
    if (entries.isEmpty()) {
      return;
    }
    double processorNanos = Math.min(time.processorNanos(), time.nanos());
    processorShare =
        (processorShare * MEMORY_NANOS + processorNanos) / (MEMORY_NANOS + time.nanos());
    long beyondLatency = nowNanos - entries.getFirst().proposedNanos - hiddenNanos();
    long busy = Math.max(time.nanos(), Math.min(sinceLast, beyondLatency));
    long nominal = 0;
    int openEnded = 0;
    for (Entry entry : entries) {
      nominal += entry.work().nanos();
      openEnded += entry.work().isOpenEnded() ? 1 : 0;
    }
    if (openEnded == 0) {
      learn(Math.min(busy, SURPRISE_MAX * scaled(nominal)), nominal);
    }
    long beyond = openEnded == 0 ? 0 : Math.max(0, busy - scaled(nominal)) / openEnded;
    double perNominal = (double) (busy - beyond * openEnded) / Math.max(1, nominal);
    boolean hasLong = false;
    for (Entry entry : entries) {
      Work work = entry.work();
      hasLong |= work.isOpenEnded() && entry.lane == Lane.LONG;
      charge.accept(entry, (long) (work.nanos() * perNominal) + (work.isOpenEnded() ? beyond : 0));
    }
    if (hasLong) {
      openEndedNanos = Math.max(beyond, openEndedNanos / 2);
    }
    if (nowNanos - latencyTimedNanos > LATENCY_VALID_NANOS) {
      latencyNanos = 0;
    }
  }

  private void learn(long measured, long nominal) {
    double kept = 1 / (1 + measured / MEMORY_NANOS);
    measuredNanos = measuredNanos * kept + measured;
    nominalNanos = nominalNanos * kept + nominal;
    slowdown = Math.clamp(measuredNanos / Math.max(1, nominalNanos), 1, SLOWDOWN_MAX);
  }
}
