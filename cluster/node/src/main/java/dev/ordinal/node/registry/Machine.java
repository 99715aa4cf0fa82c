package dev.ordinal.node.registry;

import com.google.common.hash.Hashing;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.Role;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * A machine of the cluster.
 *
 * @param id the hash of its machine key; a later machine of the same name has another
 * @param cluster the ECS cluster of its agent
 * @param replica its node number in the store; 0 for a worker
 * @param joining whether it is a server that has not caught up yet
 * @param ephemeral servers remove it once its agent has been away for this long
 */
public record Machine(
    String name,
    String id,
    Role role,
    Endpoints endpoints,
    String cluster,
    int replica,
    boolean joining,
    Optional<Duration> ephemeral) {
  /** The usual time of {@link #ephemeral}. It outlasts a reboot, and the loss of a server. */
  public static final int EPHEMERAL_MINUTES = 5;

  public static String idOf(String machineKey) {
    return Hashing.sha256().hashString(machineKey.strip(), StandardCharsets.UTF_8).toString();
  }

  Machine withReplica(int number) {
    return new Machine(name, id, role, endpoints, cluster, number, joining, ephemeral);
  }

  Machine at(String host) {
    return new Machine(name, id, role, endpoints.at(host), cluster, replica, joining, ephemeral);
  }

  Machine joined() {
    return new Machine(name, id, role, endpoints, cluster, replica, false, ephemeral);
  }
}
