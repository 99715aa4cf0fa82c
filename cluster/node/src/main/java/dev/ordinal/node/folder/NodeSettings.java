package dev.ordinal.node.folder;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.Realm;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/**
 * The settings of a machine.
 *
 * @param name unique among the machines
 * @param cluster the ECS cluster of its agent
 * @param certificateLife how long the certificates of a server are valid
 * @param agent whether it runs tasks
 * @param agentOptions options of {@code ordinal agent}, such as {@code --docker}
 */
public record NodeSettings(
    String name,
    Role role,
    Endpoints endpoints,
    Networking networking,
    String cluster,
    Realm realm,
    Duration certificateLife,
    boolean agent,
    List<String> agentOptions) {
  private static final Duration LIFE_MIN = Duration.ofSeconds(30);
  private static final Duration LIFE_MAX = Duration.ofDays(3650);

  public NodeSettings {
    requireName(name);
    networking.requireFor(role);
    requireCluster(cluster);
    requireLife(certificateLife);
    agentOptions = List.copyOf(agentOptions);
    if (!agent && role == Role.WORKER) {
      throw new IllegalArgumentException("a worker needs its agent; set agent=true");
    }
  }

  /** The same machine with other addresses. */
  public NodeSettings at(String host, Networking other) {
    return new NodeSettings(
        name,
        role,
        endpoints.at(host),
        other,
        cluster,
        realm,
        certificateLife,
        agent,
        agentOptions);
  }

  /** Where a server listens. */
  public InetSocketAddress socket(Port port) {
    return new InetSocketAddress(
        networking.listener(endpoints, port).getHost(), endpoints.port(port));
  }

  /** Refuses a name that cannot be part of a DNS label, an identity and a file's name. */
  public static void requireName(String name) {
    if (!name.matches("[a-z0-9]([a-z0-9-]{0,54}[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "'%s' is no valid name; use up to 56 lower-case letters, digits and inner hyphens"
              .formatted(Printable.of(name)));
    }
  }

  /** Refuses a cluster whose name cannot be part of the name of a role. */
  public static void requireCluster(String cluster) {
    if (!cluster.matches("[\\w-]{1,52}")) {
      throw new IllegalArgumentException(
          "'%s' is no valid cluster; use up to 52 letters, digits, hyphens and underscores"
              .formatted(Printable.of(cluster)));
    }
  }

  /** Refuses a time that is too short for a renewal, or longer than the authority's. */
  public static void requireLife(Duration life) {
    if (life.compareTo(LIFE_MIN) < 0 || life.compareTo(LIFE_MAX) > 0) {
      throw new IllegalArgumentException(
          "certificate-life must be from 30s to 3650d, not %ds".formatted(life.toSeconds()));
    }
  }
}
