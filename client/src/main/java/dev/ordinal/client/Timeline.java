package dev.ordinal.client;

import java.time.Instant;

/**
 * Translates between order IDs and wall-clock times, within the retained history. Each method is
 * one call to a replica, which needs any right. It throws {@link OrdinalException} if that fails.
 */
public interface Timeline {
  /** The oldest and the latest moment that can be read at. */
  Span retained();

  /**
   * The time of {@code order}.
   *
   * @throws OrdinalException with {@link OrdinalException.Kind#OUT_OF_RANGE} if it is not retained
   */
  StoreMoment at(OrderId order);

  /**
   * The moment that was current at {@code time}: the last transaction whose time is at or before
   * it. That is order ID 0 before the first transaction, and the latest one for a future time.
   *
   * @throws OrdinalException with {@link OrdinalException.Kind#OUT_OF_RANGE} if that moment is no
   *     longer retained, or lies among records without a time
   */
  StoreMoment at(Instant time);

  /** The retained moments of {@code history}, from the floor to the last order ID. */
  record Span(HistoryId history, StoreMoment oldest, StoreMoment latest) {}
}
