package dev.ordinal.agent.runtime;

import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.ContainerWarnings;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.protocol.PayloadMessage;
import org.jspecify.annotations.Nullable;

/** Whether a task may run a cached image of a registry that it could not pull again. */
public enum CachedImages {
  ALLOWED,
  /** Its deployment would otherwise replace working tasks with the old image. */
  REFUSED;

  public static CachedImages of(PayloadMessage.OfTask task) {
    PayloadMessage.OfLaunch launch = task.ordinalLaunch();
    return launch != null && Boolean.TRUE.equals(launch.needsFreshImages()) ? REFUSED : ALLOWED;
  }

  /** Returns the container's warning, unless it must fail. */
  public String fallBack(String cause, @Nullable MachineFault fault) throws StartFailed {
    if (this == REFUSED) {
      throw new StartFailed(DockerImages.FAILURE + cause, fault);
    }
    return ContainerWarnings.OUTDATED + "the pull failed: " + cause;
  }
}
