package dev.ordinal.client.admin;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.RetainedRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The retention status of one replica.
 *
 * @param range the order IDs that can be read at
 * @param clock replicated time, since the store was made
 */
public record RetentionStatus(
    int node,
    RetainedRange range,
    Duration clock,
    RetentionPolicy policy,
    List<Hold> holds,
    Collection collection) {
  public RetentionStatus {
    holds = List.copyOf(holds);
  }

  /**
   * A hold, which the floor may not pass.
   *
   * @param until the replicated time at which it expires; empty: it must be released
   */
  public record Hold(String name, OrderId order, Optional<Duration> until) {}

  /**
   * The progress of this replica's garbage collection of versions below the floor.
   *
   * @param through the order ID through which it has collected
   * @param removed versions, since the process started
   * @param longestWait the longest time that a commit waited for a collection step, since the
   *     process started
   */
  public record Collection(OrderId through, long removed, Duration longestWait) {}
}
