package dev.ordinal.agent.life;

import dev.ordinal.manager.model.Container;
import java.util.List;

/**
 * What is known about a container that has started.
 *
 * @param atMillis since 1970
 * @param bindings its published ports
 * @param observed has a health only if an earlier agent started the container
 */
public record ContainerStart(
    long atMillis, List<Container.NetworkBinding> bindings, Container.Observed observed) {
  public ContainerStart {
    bindings = List.copyOf(bindings);
  }
}
