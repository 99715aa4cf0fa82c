package dev.ordinal.node.enrol;

import dev.ordinal.manager.api.AgentKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.node.registry.Machine;
import dev.ordinal.node.registry.MachineIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the container instances of machines, and changes them through the ECS API. */
public record Instances(ManagerClient managers) {
  /** A registered instance, with the number of its pending and running tasks. */
  public record Instance(
      String cluster, String id, boolean draining, boolean connected, int tasks) {}

  /** The instance that the machine's key is bound to. A machine cannot name that of another. */
  public static Optional<Instance> of(Catalog seen, Machine machine) {
    String cluster = machine.cluster();
    return AgentKeys.instanceOf(seen, cluster, MachineIdentity.AGENT.of(machine.name()))
        .flatMap(id ->
            seen.registered(cluster, id)
                .map(found ->
                    new Instance(
                        cluster,
                        id,
                        found.status() == ContainerInstance.Status.DRAINING,
                        seen.isConnected(cluster, id),
                        seen.tasksOn(cluster, id).size())));
  }

  void createCluster(String name) throws InterruptedException {
    var _ = managers.call("CreateCluster", Map.of("clusterName", name));
  }

  void drain(Instance instance) throws InterruptedException {
    var _ =
        managers.call(
            "UpdateContainerInstancesState",
            Map.of(
                "cluster",
                instance.cluster(),
                "containerInstances",
                List.of(instance.id()),
                "status",
                "DRAINING"));
  }

  void deregister(Instance instance) throws InterruptedException {
    var _ =
        managers.call(
            "DeregisterContainerInstance",
            Map.of(
                "cluster", instance.cluster(), "containerInstance", instance.id(), "force", true));
  }
}
