package dev.ordinal.client.admin;

import dev.ordinal.client.OrderId;
import java.time.Instant;

/**
 * The last backup that was reported to the store.
 *
 * @param order the order ID through which it is complete
 * @param time when it was complete, by the wall clock
 */
public record BackupStatus(OrderId order, Instant time) {}
