package dev.ordinal.agent.runtime;

import dev.ordinal.manager.model.Container.NetworkBinding;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a container needs of its machine. A trial gets each need with a harmless value, so that a
 * wrong value of the task cannot pass for a fault of the machine.
 *
 * @param network see {@link ContainerShape}
 * @param cgroup that of all tasks
 * @param isPauseUp whether the task's pause container runs, and so has got the shared network
 */
record TrialNeeds(
    ContainerSettings failed,
    Optional<String> network,
    Optional<String> cgroup,
    boolean isPauseUp) {
  private static final long MEMORY_BYTES = 64 << 20;
  private static final int PROCESSES = 256;

  /** Adds the needs to the request that creates a trial's container. */
  void addTo(ObjectNode request) {
    ObjectNode host = request.withObjectProperty("HostConfig");
    JsonNode asked = failed.hostConfig();
    connect(request);
    cgroup.ifPresent(parent -> host.put("CgroupParent", parent));
    host.put("CpuShares", TaskCgroups.UNITS_A_CORE);
    host.put("Init", asked.path("Init").asBoolean(false) || "task".equals(failed.task().pidMode()));
    host.put("Privileged", asked.path("Privileged").asBoolean(false));
    if (failed.container().memory() > 0) {
      host.put("Memory", MEMORY_BYTES);
    }
    if (asked.has("PidsLimit")) {
      host.put("PidsLimit", PROCESSES);
    }
    if (asked.at("/LogConfig/Type").asString("").isEmpty()) {
      host.remove("LogConfig"); // The engine's default driver applies.
    }
    if (!failed.container().mountPoints().isEmpty()) {
      request.putObject("Volumes").putObject("/volume");
    }
  }

  private void connect(ObjectNode request) {
    ObjectNode host = request.withObjectProperty("HostConfig");
    boolean isShared = ContainerShape.sharesNetwork(failed.task());
    if (isShared && isPauseUp) {
      host.put("NetworkMode", "none");
    } else if (isShared || failed.networkMode().equals(ContainerSettings.BRIDGE)) {
      network.ifPresent(name -> host.put("NetworkMode", name));
      new ContainerShape(failed.task(), network, cgroup).giveAddress(request);
      if (isShared ? ContainerShape.hasPorts(failed.task()) : !failed.ports().isEmpty()) {
        publishPort(request);
      }
    } else {
      host.put("NetworkMode", failed.networkMode());
    }
  }

  /** A published port needs Docker's firewall rules and its proxy. */
  static void publishPort(ObjectNode request) {
    ContainerShape.publish(List.of(new NetworkBinding("127.0.0.1", 1, 0, "tcp")), request);
  }
}
