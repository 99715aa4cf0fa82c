package dev.ordinal.node.registry;

import com.google.common.hash.Hashing;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Role;
import java.nio.charset.StandardCharsets;

/**
 * A machine of the cluster.
 *
 * @param id the hash of its machine key; a later machine of the same name has another
 * @param cluster the ECS cluster of its agent
 * @param replica its node number in the store; 0 for a worker
 * @param joining whether it is a server that has not caught up yet
 */
public record Machine(
    String name,
    String id,
    Role role,
    Endpoints endpoints,
    String cluster,
    int replica,
    boolean joining) {
  public static String idOf(String machineKey) {
    return Hashing.sha256().hashString(machineKey.strip(), StandardCharsets.UTF_8).toString();
  }

  Machine withReplica(int number) {
    return new Machine(name, id, role, endpoints, cluster, number, joining);
  }

  Machine at(String host) {
    return new Machine(name, id, role, endpoints.at(host), cluster, replica, joining);
  }

  Machine joined() {
    return new Machine(name, id, role, endpoints, cluster, replica, false);
  }
}
