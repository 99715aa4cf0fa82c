package dev.ordinal.manager.network;

import dev.ordinal.manager.model.Kept;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part that a deployment has in Service Connect.
 *
 * @param namespace its name
 * @param aliases empty: its tasks are only clients
 * @param sent the configuration as it was requested
 */
public record ServiceConnect(String namespace, List<ClientAlias> aliases, Kept sent) {
  public ServiceConnect {
    aliases = List.copyOf(aliases);
  }

  /** A lower-case name and a port, which lead to the port mapping {@code portName}. */
  public record ClientAlias(String name, int port, String portName) {}

  /** Identifies a name among those of all namespaces. */
  public static String aliasId(String namespace, String name) {
    return namespace + "/" + name;
  }

  public Stream<String> aliasIds() {
    return aliases.stream().map(alias -> aliasId(namespace, alias.name()));
  }
}
