package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets the containers of a task find each other by name: by {@code links}, and by {@link
 * DockerLabels#NETWORK_ALIASES}.
 *
 * <p>On a user-defined network, a link is a DNS alias that only the linking container sees, and its
 * target need not exist yet. So all tasks share one network, and yet each has its own names. A
 * network for each task would use up Docker's 30 or so subnets.
 */
record ContainerNames(PayloadMessage.OfTask task) {
  /** Whether the task needs the DNS server that only a user-defined network has. */
  boolean needsDns() {
    return aliased().stream().anyMatch(each -> each.networkMode().equals(ContainerSettings.BRIDGE));
  }

  /** Adds the links of a container in the mode bridge to the request that creates it. */
  void link(PayloadMessage.OfContainer container, Optional<String> network, ObjectNode request) {
    List<String> links = new ArrayList<>();
    for (String link : container.links()) {
      List<String> parts = List.of(link.split(":", 2));
      links.add(link(parts.getFirst(), parts.getLast()));
    }
    for (ContainerSettings target : aliased()) {
      names(target).forEach(name -> links.add(link(target.container().name(), name)));
    }
    if (!links.isEmpty()) {
      ObjectNode owner =
          network
              .map(name ->
                  request
                      .withObjectProperty("NetworkingConfig")
                      .withObjectProperty("EndpointsConfig")
                      .withObjectProperty(name))
              .orElseGet(() -> request.withObjectProperty("HostConfig"));
      links.stream().distinct().forEach(owner.putArray("Links")::add);
    }
  }

  private String link(String container, String name) {
    return ContainerShape.name(task, container) + ":" + name;
  }

  /** Adds the names to the hosts file of containers that share a network namespace. */
  void resolveToLoopback(ObjectNode hostConfig) {
    aliased().stream()
        .flatMap(ContainerNames::names)
        .distinct()
        .forEach(name -> hostConfig.withArrayProperty("ExtraHosts").add(name + ":127.0.0.1"));
  }

  private List<ContainerSettings> aliased() {
    return ContainerSettings.of(task).stream()
        .filter(each -> each.labels().has(DockerLabels.NETWORK_ALIASES))
        .toList();
  }

  private static Stream<String> names(ContainerSettings settings) {
    return Stream.concat(
        Stream.of(settings.container().name()), settings.labels().aliases().stream());
  }
}
