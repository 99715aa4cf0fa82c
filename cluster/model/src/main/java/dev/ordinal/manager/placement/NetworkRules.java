package dev.ordinal.manager.placement;

import static dev.ordinal.manager.placement.DefinitionRules.require;
import static dev.ordinal.manager.placement.DefinitionRules.requireOneOf;
import static dev.ordinal.manager.placement.DefinitionRules.requireWithin;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for the network mode and the ports of a task definition. */
final class NetworkRules {
  private static final int PORT_MAX = 65_535;
  private static final int RANGES_MAX = 100;
  private static final Pattern PORT_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,63}");

  private final TaskDefinition definition;
  private final SortedSet<String> portNames = new TreeSet<>();

  /** The container that has each port, such as {@code 80/tcp}, if all share a namespace. */
  private final SortedMap<String, String> owners = new TreeMap<>();

  private NetworkRules(TaskDefinition definition) {
    this.definition = definition;
  }

  static void check(TaskDefinition definition) {
    requireOneOf(
        "networkMode", definition.networkMode(), List.of("bridge", "host", "awsvpc", "none"));
    definition.containerDefinitions().forEach(new NetworkRules(definition)::check);
  }

  private void check(ContainerDefinition container) {
    String name = container.name();
    List<PortMapping> ranges =
        container.portMappings().stream()
            .filter(each -> each.containerPortRange() != null)
            .toList();
    requireWithin("The number of port ranges of '" + name + "'", ranges.size(), 0, RANGES_MAX);
    for (PortMapping mapping : container.portMappings()) {
      if (mapping.containerPortRange() == null) {
        checkPort(mapping, name);
      } else {
        checkRange(mapping, container);
      }
      checkLabels(mapping, name);
    }
    if (definition.isAwsvpc()) {
      checkSharedNamespace(container);
    }
  }

  private void checkPort(PortMapping mapping, String name) {
    int inside = mapping.containerPort();
    int outside = mapping.hostPort();
    require(
        inside >= 1 && inside <= PORT_MAX && outside >= 0 && outside <= PORT_MAX,
        "Container '%s' maps port %d to %d: ports are numbers from 1 to 65535.",
        name,
        inside,
        outside);
    boolean isUnmapped = definition.isAwsvpc() || "host".equals(definition.networkMode());
    require(
        !isUnmapped || outside == 0 || outside == inside,
        "With the network mode %s, port %d of container '%s' must have the same number on the"
            + " host, not the hostPort %d.",
        String.valueOf(definition.networkMode()),
        inside,
        name,
        outside);
  }

  private void checkRange(PortMapping range, ContainerDefinition container) {
    String field =
        "containerPortRange '%s' of container '%s'"
            .formatted(range.containerPortRange(), container.name());
    int first = range.containerPorts().min().orElse(0);
    int last = range.containerPorts().max().orElse(0);
    require(
        first >= 1 && first < last && last <= PORT_MAX,
        "%s is not FIRST-LAST, with 1 <= FIRST < LAST <= 65535.",
        field);
    require(
        range.containerPort() == 0 && range.hostPort() == 0,
        "%s has neither a containerPort nor a hostPort beside it.",
        field);
    require(
        !"host".equals(definition.networkMode()) && !"none".equals(definition.networkMode()),
        "%s needs the network mode bridge or awsvpc.",
        field);
    long overlapping =
        container.portMappings().stream()
            .filter(other -> Objects.equals(other.protocol(), range.protocol()))
            .filter(other -> other.containerPorts().anyMatch(port -> port >= first && port <= last))
            .count();
    require(overlapping == 1, "%s overlaps another of its port mappings.", field);
  }

  private void checkLabels(PortMapping mapping, String container) {
    String port =
        Objects.requireNonNullElse(mapping.containerPortRange(), "" + mapping.containerPort());
    require(
        "tcp".equals(mapping.protocol()) || "udp".equals(mapping.protocol()),
        "The protocol of port %s is tcp or udp, not %s.",
        port,
        String.valueOf(mapping.protocol()));
    requireOneOf(
        "appProtocol of port " + port, mapping.appProtocol(), List.of("http", "http2", "grpc"));
    String name = mapping.name();
    if (name != null) {
      require(
          PORT_NAME.matcher(name).matches(),
          "The name of port %s of container '%s' has 1 to 64 letters, digits, underscores and,"
              + " after the first, hyphens, not '%s'.",
          port,
          container,
          name);
      require(portNames.add(name), "Two port mappings have the name '%s'.", name);
    }
  }

  private void checkSharedNamespace(ContainerDefinition container) {
    String name = container.name();
    refuse("links", container.links(), name);
    refuse("dnsServers", container.dnsServers(), name);
    refuse("dnsSearchDomains", container.dnsSearchDomains(), name);
    refuse("extraHosts", container.extraHosts(), name);
    refuse("hostname", Stream.ofNullable(container.hostname()).toList(), name);
    for (PortMapping mapping : container.portMappings()) {
      mapping.containerPorts().forEach(port -> own(port + "/" + mapping.protocol(), name));
    }
  }

  private void own(String port, String container) {
    String owner = owners.computeIfAbsent(port, _ -> container);
    require(
        owner.equals(container),
        "With the network mode awsvpc, containers '%s' and '%s' cannot both have the port %s.",
        owner,
        container,
        port);
  }

  private static void refuse(String field, @Nullable List<?> values, String container) {
    require(
        values == null || values.isEmpty(),
        "With the network mode awsvpc, container '%s' cannot have %s. The containers of a task"
            + " share one network namespace, and reach each other on localhost.",
        container,
        field);
  }
}
