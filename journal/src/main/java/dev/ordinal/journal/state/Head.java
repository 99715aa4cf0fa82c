package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.retention.FloorDecision;
import dev.ordinal.journal.retention.Mark;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.validation.Horizon;

/**
 * The position and metadata of the state. It is equal on all replicas that have applied the same
 * slots, and is always written atomically with the changes that led to it.
 *
 * @param history the identity of this sequence of order IDs
 * @param clock replicated time
 * @param leasesMade how many leases the store has made for keys with a time to live
 * @param sessionsOpened how many sessions were ever opened; the last one has this number
 * @param retention the floor, the retention policy and the holds
 * @param settings the feature level and the quota
 * @param times the wall-clock times of the last order ID and of the floor
 */
public record Head(
    long history,
    SlotTip slot,
    OrderTip order,
    Horizon horizon,
    Clock clock,
    long leasesMade,
    long sessionsOpened,
    Retention retention,
    StoreSettings settings,
    WallTimes times) {
  public Head {
    if (retention.floor() > order.order()) {
      throw new IllegalStateException(
          "the floor %d is beyond the last order ID %d"
              .formatted(retention.floor(), order.order()));
    }
  }

  /** The state before the first slot of a log. */
  public static Head initial(long history, Horizon.Limits horizonLimits) {
    return new Head(
        history,
        new SlotTip(0, Digest.START, Digest.START),
        new OrderTip(0, 0, Digest.START, 0),
        new Horizon(0, horizonLimits),
        Clock.START,
        0,
        0,
        Retention.initial(RetentionPolicy.STANDARD),
        StoreSettings.INITIAL,
        WallTimes.NONE);
  }

  /** The head after one more order ID. */
  Head at(OrderTip next) {
    return new Head(
        history,
        slot,
        next,
        horizon,
        clock,
        leasesMade,
        sessionsOpened,
        retention,
        settings,
        times);
  }

  /** The head when the clock has moved. */
  Head at(Clock next) {
    return new Head(
        history,
        slot,
        order,
        horizon,
        next,
        leasesMade,
        sessionsOpened,
        retention,
        settings,
        times);
  }

  /** The input for deciding where the retention policy puts the floor. */
  public FloorDecision floorDecision() {
    return new FloorDecision(
        RetentionStep.live(this), order.order(), new Mark(order.bytes(), clock.millis()));
  }

  /** The head after a change of retention. */
  Head retaining(Retention next) {
    return new Head(
        history, slot, order, horizon, clock, leasesMade, sessionsOpened, next, settings, times);
  }

  /** The head after a change of settings. */
  public Head under(StoreSettings next) {
    return new Head(
        history, slot, order, horizon, clock, leasesMade, sessionsOpened, retention, next, times);
  }

  /** The head after a change of the wall-clock times. */
  Head timed(WallTimes next) {
    return new Head(
        history,
        slot,
        order,
        horizon,
        clock,
        leasesMade,
        sessionsOpened,
        retention,
        settings,
        next);
  }

  /**
   * The last slot that was applied; 0 is none.
   *
   * @param entryHash the hash of the log through the slot
   * @param digest over all outcomes and records through the slot: equal on equal slots (I13)
   */
  public record SlotTip(long slot, Digest entryHash, Digest digest) {}

  /**
   * The last order ID; 0 is none.
   *
   * @param session the session that committed it; 0 without one
   * @param digest over all effects through the order ID (I12)
   * @param bytes the size of all records through it, including collected ones
   */
  public record OrderTip(long order, long session, Digest digest, long bytes) {}
}
