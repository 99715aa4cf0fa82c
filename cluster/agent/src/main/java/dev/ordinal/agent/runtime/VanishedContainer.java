package dev.ordinal.agent.runtime;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** A container that ran under an earlier agent and ended with it. */
record VanishedContainer() implements RunningContainer {
  @Override
  public ContainerStart start() {
    return new ContainerStart(0, List.of(), Observed.NOTHING);
  }

  @Override
  public boolean hasExited() {
    return true;
  }

  @Override
  public ContainerExit awaitExit(Consumer<HealthStatus> health) {
    return ContainerExit.vanished(null, "it ended with an earlier agent", 0);
  }

  @Override
  public RunningCommand execute(ExecRequest request) throws IOException {
    throw new IOException("The container has ended.");
  }

  @Override
  public void stop() {}

  @Override
  public void stop(Duration patience) {}
}
