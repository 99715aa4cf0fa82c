package dev.ordinal.manager.directory;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.PoolRow;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.ClusterNetwork;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.network.Provisions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells a task of a gang the address and the port of rank 0. The first rank that is sent to its
 * agent takes them, so no rank waits for another.
 */
public record Rendezvous(ClusterStore store, Task task) {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();
  private static final String AWSVPC = "awsvpc";

  /** A task with its own address has all ports to itself. This one is customary. */
  private static final int OWN_PORT = 29_500;

  /** Returns the definition in the network mode that the gang's scheduler has chosen. */
  public TaskDefinition inItsMode(TaskDefinition definition) {
    boolean changes =
        "host".equals(definition.networkMode())
            && variable(GangVariables.NETWORK_MODE).filter(AWSVPC::equals).isPresent()
            && definition.containerDefinitions().stream()
                .allMatch(each -> each.portMappings().isEmpty());
    return changes
        ? MAPPER.treeToValue(
            MAPPER.<ObjectNode>valueToTree(definition).put("networkMode", AWSVPC),
            TaskDefinition.class)
        : definition;
  }

  /** Returns the further variables of a task with these provisions; none if it is in no gang. */
  public SortedMap<String, String> variables(Provisions own) throws Withheld {
    Optional<Task> main =
        variable(GangVariables.MAIN_TASK)
            .filter(id -> id.matches("[\\w-]{1,64}"))
            .flatMap(id -> store.latest().task(task.clusterName(), id))
            .map(Versioned::value)
            .filter(each -> each.group().equals(task.group()));
    try {
      return main.isPresent() ? variables(main.get(), own) : new TreeMap<>();
    } catch (Withheld withheld) {
      // Not every submission needs a port, so a lack of ports must not fail them.
      if (task.isRunning()
          || (withheld.failure().isPresent() && task.group().startsWith(Entitlement.KIT_GROUP))) {
        return new TreeMap<>();
      }
      throw withheld;
    }
  }

  private SortedMap<String, String> variables(Task main, Provisions own) throws Withheld {
    TaskLeases leases = new TaskLeases(store);
    Optional<ClusterNetwork> network =
        own.address() == null ? Optional.empty() : leases.network(main);
    Optional<String> inNetwork =
        network.isPresent() ? leases.address(main, network.get()) : Optional.empty();
    ContainerInstance host =
        store
            .latest()
            .instance(main.clusterName(), main.instanceId())
            .orElseThrow(Withheld::forNow);
    SortedMap<String, String> all =
        inNetwork
            .or(host::address)
            .map(address -> GangVariables.ofAddress(address, main.id().equals(task.id())))
            .orElseGet(TreeMap::new);
    int port =
        inNetwork.isPresent()
            ? OWN_PORT
            : leases.lease(main, PoolRow.ports(main.clusterName(), host), "ports for gangs");
    all.put(GangVariables.MAIN_PORT, Integer.toString(port));
    return all;
  }

  private Optional<String> variable(String name) {
    return task.overrides().containerOverrides().stream()
        .flatMap(each -> Stream.ofNullable(each.environment()))
        .flatMap(List::stream)
        .filter(each -> name.equals(each.name()))
        .findFirst()
        .map(ContainerDefinition.KeyValuePair::value);
  }
}
