package dev.ordinal.agent.life;

import org.jspecify.annotations.Nullable;

/**
 * How a container ended.
 *
 * @param code null: it never started, or its exit code is lost
 * @param reason begins with the kind of failure; null: the code says all
 * @param ranMillis the time since its last start
 */
public record ContainerExit(@Nullable Integer code, @Nullable String reason, long ranMillis) {
  /** An end without an exit code. */
  public static ContainerExit because(String reason) {
    return new ContainerExit(null, reason, 0);
  }
}
