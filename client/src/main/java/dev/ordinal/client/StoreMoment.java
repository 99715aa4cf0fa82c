package dev.ordinal.client;

import java.time.Instant;
import java.util.Optional;

/**
 * An order ID and its wall-clock time. Read the state at it with {@link Consistency#at}.
 *
 * @param time when the leader accepted the transaction; empty for order ID 0, and if its
 *     {@linkplain JournalRecord#time record has none}
 */
public record StoreMoment(OrderId order, Optional<Instant> time) {
  /** For example {@code order ID 42 (2026-12-27T13:03:00.250Z)}. */
  @Override
  public String toString() {
    return "order ID " + order + time.map(known -> " (" + known + ")").orElse("");
  }
}
