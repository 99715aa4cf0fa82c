package dev.ordinal.manager.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A sign of life. Agents that receive nothing for a while reconnect.
 *
 * @param ordinalConfirmedMillis how long this connection had been open when its manager saw that
 *     the store has the instance as connected by it; null: it did not see that. Only Ordinal's
 *     agent gets it
 * @param ordinalExclusion why schedulers pass over the instance although it works: {@code draining}
 *     or {@code in quarantine}; null: they do not. It comes only with a confirmation
 */
public record Heartbeat(
    boolean healthy, @Nullable Long ordinalConfirmedMillis, @Nullable String ordinalExclusion) {
  public static final String TYPE = "HeartbeatMessage";
}
