package dev.ordinal.manager.catalog;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Ec2Ids;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuTask;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A container instance with everything about it that changes often.
 *
 * @param id the last part of its ARN
 * @param version the order ID of the last change of any of it
 * @param freeGpus the IDs of the GPUs that no task has
 */
@Internal
public record InstanceState(
    String cluster,
    String id,
    ContainerInstance instance,
    long version,
    boolean agentConnected,
    Free free,
    List<Placed> tasks,
    List<String> freeGpus) {
  public InstanceState {
    tasks = List.copyOf(tasks);
    freeGpus = List.copyOf(freeGpus);
  }

  /** A connected instance without tasks. */
  public static InstanceState empty(String cluster, String id, ContainerInstance machine) {
    Free all =
        new Free(
            machine.registered(Resource.CPU),
            machine.registered(Resource.MEMORY),
            new TreeSet<>(),
            machine.gpuIds().stream().map(gpu -> new Gpu(gpu, Gpu.WHOLE)).toList());
    return new InstanceState(cluster, id, machine, 0, true, all, List.of(), List.of());
  }

  public InstanceState with(ContainerInstance other) {
    return new InstanceState(cluster, id, other, version, agentConnected, free, tasks, freeGpus);
  }

  /**
   * The same with a later version, after a change that only deleted rows, such as the end of a
   * connection.
   */
  InstanceState changedAt(long order) {
    return new InstanceState(cluster, id, instance, order, agentConnected, free, tasks, freeGpus);
  }

  /** Whether it may get tasks. */
  boolean isAvailable() {
    return agentConnected && instance.status() == ContainerInstance.Status.ACTIVE;
  }

  /** The number of its tasks with this status. */
  public int count(TaskStatus status) {
    return (int) tasks.stream().filter(task -> task.lastStatus() == status).count();
  }

  /** The free resources, in the form of the API. */
  public List<Resource> remainingResources() {
    List<Resource> resources =
        new ArrayList<>(
            List.of(
                Resource.amount(Resource.CPU, free.cpu()),
                Resource.amount(Resource.MEMORY, free.memory()),
                Resource.taken(Resource.PORTS, taken(Port.Protocol.TCP)),
                Resource.taken(Resource.PORTS_UDP, taken(Port.Protocol.UDP))));
    if (!instance.gpuIds().isEmpty()) {
      resources.add(Resource.taken(Resource.GPU, freeGpus.stream().filter(this::isInUse).toList()));
    }
    return List.copyOf(resources);
  }

  private List<String> taken(Port.Protocol protocol) {
    return free.takenPorts().stream()
        .filter(port -> port.protocol() == protocol)
        .map(port -> Integer.toString(port.number()))
        .toList();
  }

  /** The instance in the form that placement uses. */
  public Instance forPlacement() {
    return forPlacement(agent(), attributes());
  }

  /** The same with parts that were computed before. */
  Instance forPlacement(Instance.Agent agent, SortedMap<String, String> attributes) {
    SortedMap<String, Integer> groups = new TreeMap<>();
    List<GpuTask> sizes = new ArrayList<>();
    for (Placed task : tasks) {
      if (task.size() != null) {
        sizes.add(task.size());
      }
      if (task.isToRun()) {
        groups.merge(task.group(), 1, Integer::sum);
      }
    }
    return new Instance(
        id,
        instance.status() == ContainerInstance.Status.ACTIVE,
        agent,
        usable(),
        attributes,
        groups,
        sizes);
  }

  SortedMap<String, String> attributes() {
    SortedMap<String, String> attributes = new TreeMap<>();
    for (Attribute attribute : instance.attributes()) {
      attributes.put(attribute.name(), attribute.value() == null ? "" : attribute.value());
    }
    return ImmutableSortedMap.copyOfSorted(attributes);
  }

  Instance.Agent agent() {
    ContainerInstance.VersionInfo versions = instance.versionInfo();
    String version = versions == null ? null : versions.agentVersion();
    return new Instance.Agent(
        agentConnected,
        version == null ? "" : version,
        Ec2Ids.ofInstance(instance),
        instance.registeredAt().millis(),
        Capabilities.runsContainers(instance),
        intake());
  }

  /** A trial takes its one task only while no other is starting. */
  private Instance.Intake intake() {
    boolean isOnTrial = false;
    for (Quarantine each : instance.quarantines()) {
      if (each.excludesInstance()) {
        return Instance.Intake.NONE;
      }
      isOnTrial |= each.phase() == Quarantine.Phase.ON_TRIAL;
    }
    if (!isOnTrial) {
      return Instance.Intake.ANY;
    }
    return count(TaskStatus.PENDING) == 0 ? Instance.Intake.ONE : Instance.Intake.NONE;
  }

  /** Placement does not see the GPUs that are out of use. */
  private Free usable() {
    if (instance.quarantines().isEmpty()) {
      return free;
    }
    List<Gpu> devices = free.devices().stream().filter(gpu -> isInUse(gpu.id())).toList();
    return new Free(free.cpu(), free.memory(), free.takenPorts(), devices);
  }

  private boolean isInUse(String gpu) {
    return instance.quarantines().stream()
        .noneMatch(each -> each.excludesGpu() && gpu.equals(each.gpu()));
  }
}
