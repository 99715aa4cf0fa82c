package dev.ordinal.node.enrol;

import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Networking;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Role;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * What a machine chooses for itself. Its other {@link NodeSettings} come from the cluster.
 *
 * @param replicaSettings more lines for the settings of a server's replica
 */
public record Applicant(
    String name,
    Role role,
    Endpoints endpoints,
    Networking networking,
    boolean agent,
    List<String> agentOptions,
    Map<String, String> replicaSettings) {
  private static final List<String> FIXED =
      List.of("dir", "node", "address", "tls-cert", "require-tls");

  public Applicant {
    if (!Collections.disjoint(FIXED, replicaSettings.keySet())) {
      throw new IllegalArgumentException(
          "the node itself sets %s; leave them out of --replica"
              .formatted(String.join(", ", FIXED)));
    }
    networking.requireFor(role);
    NodeSettings.requireName(name);
    agentOptions = List.copyOf(agentOptions);
    replicaSettings = Map.copyOf(replicaSettings);
  }

  NodeSettings in(String cluster, Realm realm, Duration certificateLife) {
    return new NodeSettings(
        name, role, endpoints, networking, cluster, realm, certificateLife, agent, agentOptions);
  }
}
