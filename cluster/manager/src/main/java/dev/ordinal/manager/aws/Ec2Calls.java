package dev.ordinal.manager.aws;

import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Ec2Ids;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Gives the addresses of instances and tasks. What the caller may not read does not exist. */
record Ec2Calls(ClusterStore store) {
  /** An agent can send any ID. It must not take the address of an older instance that way. */
  private static final Comparator<ContainerInstance> PREFERRED =
      Comparator.comparing((ContainerInstance each) -> !each.isRegistered())
          .thenComparingLong(each -> each.registeredAt().millis());

  private static final Map<String, String> RUNNING = Map.of("code", "16", "name", "running");
  private static final Map<String, String> TERMINATED = Map.of("code", "48", "name", "terminated");

  Map<String, ?> instances(AwsCall call, Rights rights) {
    List<String> ids = Ec2Query.of(call, "InstanceId", List.of()).ids();
    Catalog seen = store.current();
    SortedMap<String, ContainerInstance> found = new TreeMap<>();
    readable(seen, rights)
        .flatMap(cluster -> seen.instanceStates(cluster).stream())
        .map(InstanceState::instance)
        .forEach(
            each -> found.merge(Ec2Ids.ofInstance(each), each, BinaryOperator.minBy(PREFERRED)));
    List<Map<String, ?>> reservations = new ArrayList<>();
    for (String id : ids.isEmpty() ? found.keySet() : ids) {
      ContainerInstance instance = found.get(id);
      if (instance == null) {
        throw new AwsException(
            "InvalidInstanceID.NotFound",
            "No cluster that you may read has the instance '%s'.",
            id);
      }
      reservations.add(Map.of("instancesSet", List.of(describe(instance))));
    }
    return Map.of("reservationSet", reservations);
  }

  private static Map<String, ?> describe(ContainerInstance instance) {
    Map<String, Object> fields = new TreeMap<>();
    fields.put("instanceId", Ec2Ids.ofInstance(instance));
    fields.put("instanceState", instance.isRegistered() ? RUNNING : TERMINATED);
    fields.put("vpcId", DefaultNetwork.VPC);
    fields.put("subnetId", DefaultNetwork.SUBNET);
    instance.address().ifPresent(address -> fields.put("privateIpAddress", address));
    return fields;
  }

  Map<String, ?> interfaces(AwsCall call, Rights rights) {
    List<String> ids = Ec2Query.of(call, "NetworkInterfaceId", List.of()).ids();
    if (ids.isEmpty()) {
      throw AwsException.invalid(
          "Ordinal's %s needs a NetworkInterfaceId. Take it from the attachments of a task.",
          call.name());
    }
    Catalog seen = store.current();
    return Map.of(
        "networkInterfaceSet",
        ids.stream().map(id -> interfaceOf(seen, owner(seen, rights, id))).toList());
  }

  private static Task owner(Catalog seen, Rights rights, String id) {
    return Ec2Ids.taskPrefix(id).stream()
        .flatMap(prefix -> readable(seen, rights).flatMap(cluster -> tasks(seen, cluster, prefix)))
        .filter(task -> Ec2Ids.ofInterface(task).equals(id))
        .filter(task -> !task.setup().attachments().isEmpty() && !task.progress().isStopped())
        .findFirst()
        .orElseThrow(() ->
            new AwsException(
                "InvalidNetworkInterfaceID.NotFound",
                "No running task that you may read has the interface '%s'.",
                id));
  }

  private static Stream<Task> tasks(Catalog seen, String cluster, String prefix) {
    return seen
        .tasksFrom(cluster, prefix)
        .map(Versioned::value)
        .takeWhile(task -> task.id().startsWith(prefix))
        .toList()
        .stream();
  }

  /** Its public address is that of the instance, and so is its private one without a network. */
  private static Map<String, ?> interfaceOf(Catalog seen, Task task) {
    String address =
        seen.instance(task.clusterName(), task.instanceId())
            .flatMap(ContainerInstance::address)
            .orElseThrow(() ->
                new AwsException(
                    "IncorrectInstanceState",
                    "The instance %s has no address. Give its agent '--attribute %s=IP'.",
                    task.instanceId(),
                    Attribute.ADDRESS));
    String own =
        FeatureRows.network(seen, task.clusterName())
            .flatMap(each -> each.addressOf(task))
            .orElse(address);
    return Map.of(
        "networkInterfaceId",
        Ec2Ids.ofInterface(task),
        "status",
        "in-use",
        "privateIpAddress",
        own,
        "privateIpAddressesSet",
        List.of(Map.of("privateIpAddress", own, "primary", true)),
        "association",
        Map.of("publicIp", address));
  }

  private static Stream<String> readable(Catalog seen, Rights rights) {
    return seen.clusters().stream()
        .map(Cluster::clusterName)
        .filter(cluster -> rights.has(ClusterRight.READ_CLUSTER, cluster));
  }
}
