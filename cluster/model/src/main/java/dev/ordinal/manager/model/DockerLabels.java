package dev.ordinal.manager.model;

import com.google.common.net.InetAddresses;
import dev.ordinal.common.Internal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code dockerLabels} of a container that ask Ordinal's agent for what ECS has no field for.
 */
@Internal
public record DockerLabels(Map<String, String> labels) {
  /** Host names, separated by commas, by which the containers of the task find this one. */
  public static final String NETWORK_ALIASES = "ordinal.network-aliases";

  /** The addresses at which ports are published, such as {@code 5432/tcp=127.0.0.1,53/udp=::1}. */
  public static final String HOST_ADDRESSES = "ordinal.host-addresses";

  /** A {@link ServerCheck}, or {@code none}. */
  public static final String HEALTH_CHECK = "ordinal.health-check";

  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,252}");
  private static final Pattern BINDING = Pattern.compile("(\\d{1,5}/(?:tcp|udp))=([\\w.:]+)");

  public DockerLabels {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  public static DockerLabels of(ContainerDefinition container) {
    return new DockerLabels(
        container.dockerLabels() == null ? new TreeMap<>() : container.dockerLabels());
  }

  public boolean has(String label) {
    return labels.containsKey(label);
  }

  /**
   * The names in {@link #NETWORK_ALIASES}.
   *
   * @throws EcsException if one is not a host name
   */
  public List<String> aliases() {
    List<String> aliases = items(NETWORK_ALIASES);
    for (String alias : aliases) {
      if (!NAME.matcher(alias).matches()) {
        throw EcsException.client(
            "The label %s has host names separated by commas, not '%s'.", NETWORK_ALIASES, alias);
      }
    }
    return aliases;
  }

  /**
   * The addresses in {@link #HOST_ADDRESSES}, by the container's port such as {@code 80/tcp}.
   *
   * @throws EcsException if an entry is malformed
   */
  public Map<String, String> hostAddresses() {
    Map<String, String> addresses = new TreeMap<>();
    for (String item : items(HOST_ADDRESSES)) {
      Matcher parts = BINDING.matcher(item);
      if (!parts.matches() || !InetAddresses.isInetAddress(parts.group(2))) {
        throw EcsException.client(
            "The label %s has entries such as 5432/tcp=127.0.0.1, not '%s'.", HOST_ADDRESSES, item);
      }
      if (addresses.put(parts.group(1), parts.group(2)) != null) {
        throw EcsException.client(
            "The label %s names %s twice. A port has one address.", HOST_ADDRESSES, parts.group(1));
      }
    }
    return addresses;
  }

  private List<String> items(String label) {
    return Stream.of(labels.getOrDefault(label, "").split(",", -1))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .distinct()
        .toList();
  }
}
