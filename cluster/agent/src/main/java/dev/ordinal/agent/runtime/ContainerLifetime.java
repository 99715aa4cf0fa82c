package dev.ordinal.agent.runtime;

import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** How long simulated containers run. */
public interface ContainerLifetime {
  /** Until they are stopped. */
  ContainerLifetime ENDLESS = _ -> new CompletableFuture<>();

  /** Returns a new future that completes with the exit code of a container of {@code task}. */
  CompletableFuture<Integer> of(PayloadMessage.OfTask task);

  /** All containers exit with 0 after {@code time}. */
  static ContainerLifetime lasting(Duration time) {
    return _ ->
        new CompletableFuture<Integer>()
            .completeOnTimeout(0, time.toMillis(), TimeUnit.MILLISECONDS);
  }
}
