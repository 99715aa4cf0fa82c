package dev.ordinal.server.replica;

import dev.ordinal.journal.state.Head;

/**
 * Measurements of one applied slot, for metrics.
 *
 * @param tip the state's position after it
 * @param commands the number of its commands
 * @param bytes their encoded size
 * @param applyNanos the time to apply it
 * @param waitedNanos the time since its first command was proposed here; {@link #NOT_OURS} if
 *     another replica proposed it
 */
public record AppliedSlot(
    Head.SlotTip tip, int commands, int bytes, long applyNanos, long waitedNanos) {
  public static final long NOT_OURS = -1;
}
