package dev.ordinal.agent.life;

import dev.ordinal.manager.model.HealthStatus;
import org.jspecify.annotations.Nullable;

/**
 * What the checks of one container port have shown so far.
 *
 * @param note for users, and for the next agent; null: nothing to mention
 */
public record ServerVerdict(int port, HealthStatus health, @Nullable String note) {}
