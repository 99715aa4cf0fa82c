package dev.ordinal.agent.life;

import dev.ordinal.manager.model.MachineFault;
import org.jspecify.annotations.Nullable;

/**
 * How a container ended.
 *
 * @param code null: it never started, or its exit code is lost
 * @param reason begins with the kind of failure; null: the code says all
 * @param ranMillis the time since its last start
 * @param fault needs a reason; null: the machine is not to blame
 */
public record ContainerExit(
    @Nullable Integer code, @Nullable String reason, long ranMillis, @Nullable MachineFault fault) {
  /** An end that the machine is not to blame for. */
  public ContainerExit(@Nullable Integer code, @Nullable String reason, long ranMillis) {
    this(code, reason, ranMillis, null);
  }

  /** The machine has ended the container, whatever its exit code says. */
  public static ContainerExit interrupted(int code, String how, long ranMillis) {
    return new ContainerExit(
        code, "ContainerInterruptedError: " + how, ranMillis, MachineFault.INSTANCE);
  }

  /** The machine has lost the container, or a part of it. */
  public static ContainerExit vanished(@Nullable Integer code, String how, long ranMillis) {
    return new ContainerExit(
        code, "ContainerVanishedError: " + how, ranMillis, MachineFault.INSTANCE);
  }
}
