package dev.ordinal.manager.protocol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sign of life. Agents that receive nothing for a while reconnect.
 *
 * @param ordinalConfirmedMillis how long this connection had been open when its manager saw that
 *     the store has the instance as connected by it; null: it did not see that. Only Ordinal's
 *     agent gets it
 * @param ordinalExclusion why schedulers pass over the instance although it works: {@code draining}
 *     or {@code in quarantine}; null: they do not. It comes only with a confirmation
 * @param ordinalUnreplaced in a shutdown, the ARNs of the tasks whose requests no other instance
 *     can take; null: there are none
 */
public record Heartbeat(
    boolean healthy,
    @Nullable Long ordinalConfirmedMillis,
    @Nullable String ordinalExclusion,
    @Nullable List<String> ordinalUnreplaced) {
  public static final String TYPE = "HeartbeatMessage";
}
