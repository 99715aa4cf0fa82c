package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A container that was started.
 *
 * @param bindings its published ports
 * @param exit completes with its exit code
 * @param stop asks it to end, and kills it if that takes too long; does not block
 */
public record RunningContainer(
    List<NetworkBinding> bindings, CompletableFuture<Integer> exit, Runnable stop) {
  public RunningContainer {
    bindings = List.copyOf(bindings);
  }
}
