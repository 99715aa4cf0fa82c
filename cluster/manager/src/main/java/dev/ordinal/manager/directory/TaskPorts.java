package dev.ordinal.manager.directory;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ports at which other tasks reach a task.
 *
 * @param address its own in the cluster's network; empty: it is reached at its host ports
 */
record TaskPorts(Task task, List<ContainerDefinition> containers, Optional<String> address) {
  /** Returns the target with the task's own address, and with container ports. */
  Optional<Target> ownTarget(ServiceRevision.Template revision) {
    List<Integer> numbers = new ArrayList<>();
    SortedMap<String, Integer> named = new TreeMap<>();
    for (Service.LoadBalancer balancer : revision.loadBalancers()) {
      numbers.add(Objects.requireNonNullElse(balancer.containerPort(), 0));
      named.putIfAbsent(Target.portName(balancer), numbers.getLast());
    }
    for (ServiceRevision.Registry registry : revision.serviceRegistries()) {
      portOf(registry).ifPresent(numbers::add);
    }
    numbers.forEach(number -> named.putIfAbsent(number.toString(), number));
    return address.map(
        own -> new Target(task.id(), own, numbers.isEmpty() ? 0 : numbers.getFirst(), null, named));
  }

  /** Returns the container port that a registry lists. */
  Optional<Integer> portOf(ServiceRevision.Registry registry) {
    return Optional.ofNullable(registry.containerPort())
        .or(() -> Optional.ofNullable(registry.port()))
        .or(() -> firstPort(registry.containerName()));
  }

  private Optional<Integer> firstPort(@Nullable String container) {
    return containers.stream()
        .filter(each -> container == null || each.name().equals(container))
        .flatMap(each -> each.portMappings().stream())
        .flatMap(each -> each.containerPorts().boxed())
        .findFirst();
  }

  /** Returns where the aliases of its deployment lead. */
  List<Listed.Route> routes(@Nullable ServiceConnect connect) {
    if (connect == null) {
      return List.of();
    }
    return connect.aliases().stream()
        .flatMap(alias ->
            port(alias.portName()).stream()
                .map(port ->
                    new Listed.Route(
                        ServiceConnect.aliasId(connect.namespace(), alias.name()),
                        alias.port(),
                        port)))
        .toList();
  }

  private Optional<Integer> port(String portName) {
    for (ContainerDefinition container : containers) {
      for (ContainerDefinition.PortMapping mapping : container.portMappings()) {
        if (portName.equals(mapping.name())) {
          return address.isPresent()
              ? Optional.of(mapping.containerPort())
              : hostPort(container.name(), mapping.containerPort());
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Integer> hostPort(String container, int containerPort) {
    return task.progress().containers().stream()
        .filter(each -> each.name().equals(container))
        .flatMap(each -> each.networkBindings().stream())
        .filter(each -> each.containerPort() == containerPort && !"udp".equals(each.protocol()))
        .map(Container.NetworkBinding::hostPort)
        .findFirst();
  }
}
