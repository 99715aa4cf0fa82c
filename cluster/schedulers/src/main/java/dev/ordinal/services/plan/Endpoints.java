package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.Service.LoadBalancer;
import dev.ordinal.manager.model.ServiceRevision;
import dev.ordinal.manager.model.Target;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where a running task is reached, for the load balancers and registries of its revision.
 *
 * @param isOnHost whether it has the network mode {@code host}, for which not every agent reports
 *     bindings
 */
record Endpoints(Task task, ServiceRevision.Template revision, boolean isOnHost) {
  /** Host names are not accepted, as not every client could resolve them. */
  private static final Pattern IP = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");

  /** Bindings that stand for every address of an instance. */
  private static final List<String> ANY = List.of("", "0.0.0.0", "::");

  /** Whether the agent has reported the ports of all load balancers. */
  boolean isBound() {
    return revision.loadBalancers().stream().allMatch(each -> binding(each).isPresent());
  }

  /** The host ports of the load balancers of a task that {@link #isBound}. */
  List<Integer> balancedPorts() {
    return revision.loadBalancers().stream()
        .map(each -> binding(each).orElseThrow().hostPort())
        .distinct()
        .toList();
  }

  /** The target of a task that {@link #isBound}; empty if its address is not known. */
  Optional<Target> target(@Nullable Instance instance) {
    List<NetworkBinding> bindings = new ArrayList<>();
    SortedMap<String, Integer> ports = new TreeMap<>();
    for (LoadBalancer balancer : revision.loadBalancers()) {
      NetworkBinding binding = binding(balancer).orElseThrow();
      bindings.add(binding);
      ports.putIfAbsent(Target.portName(balancer), binding.hostPort());
    }
    revision.serviceRegistries().forEach(each -> binding(each).ifPresent(bindings::add));
    bindings.forEach(
        each -> ports.putIfAbsent(String.valueOf(each.containerPort()), each.hostPort()));
    int port = bindings.isEmpty() ? 0 : bindings.getFirst().hostPort();
    return bindings.stream()
        .limit(1)
        .map(NetworkBinding::bindIP)
        .filter(bound -> bound != null && !ANY.contains(bound))
        .findFirst()
        .or(() -> address(instance))
        .map(address -> new Target(task.id(), address, port, null, ports));
  }

  private static Optional<String> address(@Nullable Instance instance) {
    return Optional.ofNullable(instance)
        .map(each -> each.attribute(Traffic.ADDRESS))
        .filter(address -> IP.matcher(address).matches());
  }

  private Optional<NetworkBinding> binding(LoadBalancer balancer) {
    return bindings(balancer.containerName(), balancer.containerPort())
        .filter(each -> !"udp".equals(each.protocol()))
        .findFirst()
        .or(() -> onHost(balancer.containerPort()));
  }

  /** A registry that names no port gets the first one of the task. */
  private Optional<NetworkBinding> binding(ServiceRevision.Registry registry) {
    Integer port = registry.containerPort() == null ? registry.port() : registry.containerPort();
    return bindings(registry.containerName(), port).findFirst().or(() -> onHost(port));
  }

  /** The bindings of this container and container port; null stands for any. */
  private Stream<NetworkBinding> bindings(@Nullable String name, @Nullable Integer port) {
    return task.progress().containers().stream()
        .filter(container -> name == null || container.name().equals(name))
        .flatMap(container -> container.networkBindings().stream())
        .filter(each -> port == null || Objects.equals(each.containerPort(), port));
  }

  private Optional<NetworkBinding> onHost(@Nullable Integer port) {
    return isOnHost && port != null
        ? Optional.of(new NetworkBinding("", port, port, "tcp"))
        : Optional.empty();
  }
}
