package dev.ordinal.manager.api;

import com.google.common.base.Strings;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.CloudMapRows;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.CloudMap;
import dev.ordinal.manager.network.ServiceConnect;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code serviceConnectConfiguration} of a request. Its methods throw {@link EcsException} to
 * refuse it.
 */
record ServiceConnectRequest(
    boolean enabled, @Nullable String namespace, @Nullable List<Served> services) {
  /** A cluster has at most this many. The rest of each pool is for addresses that rest. */
  private static final int ALIASES_MAX = 1_000;

  private static final int NAMESPACES_MAX = 100;
  private static final int PORT_MAX = 65_535;

  record Served(
      @Nullable String portName,
      @Nullable String discoveryName,
      @Nullable List<Alias> clientAliases,
      @Nullable Kept tls) {}

  record Alias(@Nullable String dnsName, int port, @Nullable Kept testTrafficRules) {}

  /** Resolves the defaults of a configuration; null: it is not enabled. */
  static @Nullable ServiceConnect resolve(
      @Nullable Kept sent, Catalog seen, String cluster, TaskDefinition definition) {
    if (sent == null || !ServiceRequest.isOn(sent, "enabled")) {
      return null;
    } else if (FeatureRows.of(seen, cluster).openNetwork().isEmpty()) {
      throw EcsException.invalid(
          "serviceConnectConfiguration needs the network of the cluster. Turn it on with"
              + " 'ordinal cluster network on --cluster %s'.",
          cluster);
    }
    ServiceConnectRequest asked =
        ApiRequest.JSON.read(sent.toString(), ServiceConnectRequest.class);
    String space = asked.namespaceIn(seen, cluster);
    return new ServiceConnect(
        space,
        ApiRequest.orEmpty(asked.services).stream()
            .flatMap(each -> aliases(each, space, definition))
            .toList(),
        sent);
  }

  /** The default of a cluster need not be in Cloud Map, because ECS would create it there. */
  private String namespaceIn(Catalog seen, String cluster) {
    Kept defaults = seen.settings(cluster).serviceConnectDefaults();
    String usual = defaults == null ? "" : defaults.json().path("namespace").asString("");
    String text = namespace == null || namespace.isEmpty() ? usual : namespace;
    String name =
        CloudMapRows.find(seen, text)
            .filter(each -> each.namespace() == null)
            .or(() -> CloudMapRows.namespace(seen, text))
            .map(CloudMap.Item::name)
            .or(() -> Optional.of(text).filter(_ -> text.equals(usual) && text.matches("[^:]+")))
            .orElseThrow(() ->
                EcsException.invalid(
                    "Service Connect finds no namespace '%s'. Create it in Cloud Map, or"
                        + " name it in the cluster's serviceConnectDefaults.",
                    text));
    return CloudMap.dnsName("The namespace", name);
  }

  private static Stream<ServiceConnect.ClientAlias> aliases(
      Served served, String space, TaskDefinition definition) {
    String portName = ApiRequest.given(served.portName(), "portName");
    List<Alias> asked = ApiRequest.orEmpty(served.clientAliases());
    if (served.tls() != null || asked.stream().anyMatch(each -> each.testTrafficRules() != null)) {
      throw EcsException.invalid(
          "Service Connect has no proxy here. Leave out tls and testTrafficRules of %s.", portName);
    }
    String usual =
        Objects.requireNonNullElse(Strings.emptyToNull(served.discoveryName()), portName)
            + "."
            + space;
    return (asked.isEmpty()
            ? List.of(new Alias(null, containerPort(portName, definition), null))
            : asked)
        .stream()
            .map(alias -> {
              if (alias.port() < 1 || alias.port() > PORT_MAX) {
                throw EcsException.invalid(
                    "The port of a client alias is from 1 to 65535, not %d.", alias.port());
              }
              String name = Objects.requireNonNullElse(Strings.emptyToNull(alias.dnsName()), usual);
              return new ServiceConnect.ClientAlias(
                  CloudMap.dnsName("A client alias", name), alias.port(), portName);
            });
  }

  private static int containerPort(String portName, TaskDefinition definition) {
    return definition.containerDefinitions().stream()
        .flatMap(each -> each.portMappings().stream())
        .filter(each ->
            portName.equals(each.name())
                && each.containerPort() > 0
                && !"udp".equals(each.protocol()))
        .findAny()
        .orElseThrow(() ->
            EcsException.invalid(
                "The portName %s is not the name of a TCP port in the task definition.", portName))
        .containerPort();
  }

  /** Checks that each alias has its port, and leads to no other service. */
  static void check(ServiceConnect connect, Service own, TaskDefinition definition, Catalog seen) {
    Map<String, String> owners = new HashMap<>();
    Set<String> namespaces = new HashSet<>(List.of(connect.namespace()));
    for (Service other :
        seen.services(own.clusterName())
            .filter(each -> each.isActive() && !each.serviceName().equals(own.serviceName()))
            .toList()) {
      for (ServiceConnect its : FeatureRows.connects(seen, other).toList()) {
        namespaces.add(its.namespace());
        its.aliases().forEach(alias -> owners.put(words(its, alias), other.serviceName()));
      }
    }
    for (ServiceConnect.ClientAlias alias : connect.aliases()) {
      int _ = containerPort(alias.portName(), definition);
      String owner = owners.put(words(connect, alias), own.serviceName());
      if (owner != null) {
        throw EcsException.invalid(
            "The service %s has the alias %s already. Choose another name or port.",
            owner, words(connect, alias));
      }
    }
    if (owners.size() > ALIASES_MAX || namespaces.size() > NAMESPACES_MAX) {
      throw EcsException.invalid(
          "A cluster has at most %d aliases in %d namespaces, not %d in %d.",
          ALIASES_MAX, NAMESPACES_MAX, owners.size(), namespaces.size());
    }
  }

  private static String words(ServiceConnect connect, ServiceConnect.ClientAlias alias) {
    return "%s:%d in the namespace %s".formatted(alias.name(), alias.port(), connect.namespace());
  }
}
