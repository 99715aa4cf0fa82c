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
 * @param isOwn whether the program is known to have ended before any signal
 */
public record ContainerExit(
    @Nullable Integer code,
    @Nullable String reason,
    long ranMillis,
    @Nullable MachineFault fault,
    boolean isOwn) {
  /** An end that the machine is not to blame for, and that may have followed a signal. */
  public ContainerExit(@Nullable Integer code, @Nullable String reason, long ranMillis) {
    this(code, reason, ranMillis, null, false);
  }

  /** The machine has ended the container, whatever its exit code says. */
  public static ContainerExit interrupted(int code, String how, long ranMillis) {
    return new ContainerExit(
        code, "ContainerInterruptedError: " + how, ranMillis, MachineFault.INSTANCE, false);
  }

  /** The machine has lost the container, or a part of it. */
  public static ContainerExit vanished(@Nullable Integer code, String how, long ranMillis) {
    return new ContainerExit(
        code, "ContainerVanishedError: " + how, ranMillis, MachineFault.INSTANCE, false);
  }
}
