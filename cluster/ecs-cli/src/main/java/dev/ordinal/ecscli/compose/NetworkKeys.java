package dev.ordinal.ecscli.compose;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import dev.ordinal.manager.model.ContainerDefinition.HostEntry;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.DockerLabels;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Reads the ports, names and labels of a container. A task definition has no fields for network
 * aliases or for the addresses of ports, so labels tell them to the agent.
 *
 * @param mode the network mode of the task
 */
record NetworkKeys(Section service, String mode, Fields container) {
  private static final String ANY_ADDRESS = "0.0.0.0";

  /**
   * @param hasPeers whether the project has other services, which may look for this one
   */
  void read(String name, boolean hasPeers) {
    SortedMap<String, String> labels = service.get("labels", Forms::texts).orElseGet(TreeMap::new);
    // Docker publishes no ports for a service that is in the host's network, or in none.
    if (!List.of("host", "none").contains(mode) || !service.peek("network_mode").isString()) {
      ports(labels);
    }
    if (!mode.equals("awsvpc")) {
      container.set("hostname", service.text("hostname"));
      container.set("dnsServers", service.list("dns"));
      container.set("dnsSearchDomains", service.list("dns_search"));
      container.set("extraHosts", service.list("extra_hosts").stream().map(this::host).toList());
    }
    if (mode.equals("bridge")) {
      bridge(name, labels);
    } else if (hasPeers && !mode.equals("none")) {
      service.note("networks", "in the mode %s the others reach it as localhost".formatted(mode));
    }
    container.set("dockerLabels", Optional.of(labels).filter(all -> !all.isEmpty()));
  }

  private void bridge(String name, SortedMap<String, String> labels) {
    container.set("links", service.list("links").stream().map(NetworkKeys::link).toList());
    if (service.peek("network_mode").equals(StringNode.valueOf("none"))) {
      service.accept("network_mode");
      container.put("disableNetworking", true);
    } else {
      Set<String> aliases = new LinkedHashSet<>(List.of(name));
      service.text("container_name").ifPresent(aliases::add);
      service.text("hostname").ifPresent(aliases::add);
      Section networks = service.section("networks");
      networks.keys().forEach(key -> aliases.addAll(networks.section(key).list("aliases")));
      labels.put(DockerLabels.NETWORK_ALIASES, String.join(",", aliases));
    }
  }

  private static String link(String text) {
    List<String> parts = Splitter.on(':').limit(2).splitToList(text);
    String other = ProgramKeys.containerName(parts.getFirst());
    return other.equals(text) ? text : other + ":" + parts.getLast();
  }

  private HostEntry host(String line) {
    List<String> parts = Splitter.on('=').limit(2).splitToList(line);
    if (parts.size() < 2) {
      throw service.wrong("extra_hosts", "expected NAME:ADDRESS, not " + Forms.brief(line));
    }
    return new HostEntry(parts.getFirst(), parts.getLast().replaceAll("^\\[|]$", ""));
  }

  private void ports(SortedMap<String, String> labels) {
    Set<PortMapping> mappings = new LinkedHashSet<>();
    Map<String, Set<String>> asked = new LinkedHashMap<>();
    for (Section port : service.sections("ports")) {
      PortMapping mapping = mapping(port);
      mappings.add(mapping);
      Optional<String> address =
          mode.equals("host") ? Optional.empty() : port.get("host_ip", NetworkKeys::address);
      asked
          .computeIfAbsent(
              mapping.containerPort() + "/" + mapping.protocol(), _ -> new LinkedHashSet<>())
          .add(address.orElse(ANY_ADDRESS));
    }
    container.set("portMappings", List.copyOf(mappings));
    Map<String, String> addresses = new LinkedHashMap<>();
    asked.forEach((port, all) -> oneAddress(port, all).ifPresent(one -> addresses.put(port, one)));
    if (!addresses.isEmpty()) {
      labels.put(
          DockerLabels.HOST_ADDRESSES, Joiner.on(',').withKeyValueSeparator('=').join(addresses));
    }
  }

  /** A container's port has one address. A specific one wins, so that nothing is exposed. */
  private Optional<String> oneAddress(String port, Set<String> asked) {
    Optional<String> one = asked.stream().filter(each -> !each.equals(ANY_ADDRESS)).findFirst();
    if (asked.size() > 1) {
      service.note(
          "ports", "all mappings of %s use the address %s".formatted(port, one.orElseThrow()));
    }
    return one;
  }

  private static String address(JsonNode given) {
    if (!InetAddresses.isInetAddress(Forms.text(given))) {
      throw Forms.expected("an IP address", given);
    }
    return given.asString();
  }

  private PortMapping mapping(Section port) {
    int inside =
        port.get("target", Amounts::integer)
            .orElseThrow(() -> port.wrong("target", "it is missing"));
    int any = mode.equals("awsvpc") ? inside : 0;
    int outside = any;
    if (port.text("published").filter(text -> !text.isEmpty()).isPresent()) {
      PortSyntax.Range range =
          port.get("published", text -> PortSyntax.Range.of(text.asString())).orElseThrow();
      outside = range.first() == 0 ? any : range.first();
      if (range.size() > 1) {
        port.note("published", "port %d gets the range's first port".formatted(inside));
      }
    }
    port.accept("mode"); // Without a swarm, both modes are the same.
    return new PortMapping(inside, outside, port.text("protocol").orElse("tcp"));
  }
}
