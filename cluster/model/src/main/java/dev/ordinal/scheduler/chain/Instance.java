package dev.ordinal.scheduler.chain;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.query.Subject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A container instance, as a scheduler sees it at one moment.
 *
 * @param takesTasks whether its operator lets new tasks go there
 * @param attributes values by name, empty for those without
 * @param groups how many tasks that are to run it has, by their group
 * @param gpuTasks the sizes of its tasks that have GPUs
 */
public record Instance(
    String id,
    boolean takesTasks,
    Agent agent,
    Free free,
    SortedMap<String, String> attributes,
    SortedMap<String, Integer> groups,
    List<GpuTask> gpuTasks)
    implements Subject {
  /** A task may require this like an attribute. Every instance that runs containers meets it. */
  @Internal public static final String CONTAINERS = "ordinal.runs-containers";

  /** Followed by an ID, this names the attribute that says whether a file system is mounted. */
  @Internal public static final String FILE_SYSTEM = "ecs.ordinal.file-system.";

  public Instance {
    // An immutable map is not copied again, so all versions of an instance share their attributes.
    attributes = ImmutableSortedMap.copyOf(attributes);
    groups = ImmutableSortedMap.copyOf(groups);
    gpuTasks = List.copyOf(gpuTasks);
  }

  /** With nothing known of the sizes of its tasks. */
  public Instance(
      String id,
      boolean takesTasks,
      Agent agent,
      Free free,
      SortedMap<String, String> attributes,
      SortedMap<String, Integer> groups) {
    this(id, takesTasks, agent, free, attributes, groups, List.of());
  }

  /**
   * Who runs the tasks there.
   *
   * @param ec2InstanceId as the API shows it
   * @param runsContainers false: it runs tasks as processes
   * @param intake how many new tasks its quarantine allows
   */
  public record Agent(
      boolean connected,
      String version,
      String ec2InstanceId,
      long registeredAtMillis,
      boolean runsContainers,
      Intake intake) {
    /** One that is not in quarantine. */
    public Agent(
        boolean connected,
        String version,
        String ec2InstanceId,
        long registeredAtMillis,
        boolean runsContainers) {
      this(connected, version, ec2InstanceId, registeredAtMillis, runsContainers, Intake.ANY);
    }

    /** One that runs containers. */
    public Agent(boolean connected, String version, String ec2InstanceId, long registeredAtMillis) {
      this(connected, version, ec2InstanceId, registeredAtMillis, true);
    }

    private Agent withOneTaskMore() {
      return intake == Intake.ONE
          ? new Agent(
              connected, version, ec2InstanceId, registeredAtMillis, runsContainers, Intake.NONE)
          : this;
    }
  }

  /**
   * How many new tasks an instance takes. It takes fewer after tasks have failed to start there.
   */
  public enum Intake {
    ANY,
    /** It is on trial. */
    ONE,
    NONE
  }

  /** The same with one task more, on the GPUs that {@link Free#gpusFor} names. */
  public Instance with(Need need, String group) {
    return with(need, group, free.gpusFor(need.gpu()));
  }

  /** The same with one task more, on these GPUs, whether it fits or not. */
  public Instance with(Need need, String group, List<String> gpuIds) {
    SortedMap<String, Integer> more = new TreeMap<>(groups);
    more.merge(group, 1, Integer::sum);
    List<GpuTask> sizes = gpuTasks;
    GpuTask size = GpuTask.of(need);
    if (size != null) {
      sizes = new ArrayList<>(gpuTasks);
      sizes.add(size);
    }
    return new Instance(
        id,
        takesTasks,
        agent.withOneTaskMore(),
        free.without(need, gpuIds),
        attributes,
        more,
        sizes);
  }

  /** The same with one task less. It is assumed to be on the fullest GPUs, which frees least. */
  public Instance without(Need need, String group) {
    List<String> fullest =
        free.devices().stream()
            .filter(gpu -> gpu.freeMilli() + need.gpu().milli() <= Gpu.WHOLE)
            .sorted(Comparator.comparingInt(Gpu::freeMilli))
            .limit(need.gpus())
            .map(Gpu::id)
            .toList();
    return without(need, group, fullest);
  }

  /** The same with one task less, which had these GPUs. */
  public Instance without(Need need, String group, List<String> gpuIds) {
    SortedMap<String, Integer> fewer = new TreeMap<>(groups);
    fewer.computeIfPresent(group, (_, tasks) -> tasks > 1 ? tasks - 1 : null);
    List<GpuTask> sizes = new ArrayList<>(gpuTasks);
    sizes.remove(GpuTask.of(need));
    return new Instance(id, takesTasks, agent, free.with(need, gpuIds), attributes, fewer, sizes);
  }

  /** The model of its GPUs; empty if it has not named one. */
  public String gpuModel() {
    return attributes.getOrDefault(Gpu.MODEL, "");
  }

  /** The attributes that a task with this need requires and that it does not have. */
  public List<String> lacks(Need need) {
    List<String> missing = new ArrayList<>();
    for (String attribute : need.attributes()) {
      if (lacksSource(attribute)) {
        missing.add(attribute.replaceFirst("=.*", ""));
      } else if (!meets(attribute)) {
        missing.add(attribute);
      }
    }
    for (String attribute : need.containerAttributes()) {
      ImageNeed image = ImageNeed.of(attribute);
      if (image != null
          && !image.isMetBy(agent.runsContainers(), name -> attributes.containsKey(name))) {
        missing.add(image.lack());
      } else if (image == null && agent.runsContainers() && !meets(attribute)) {
        missing.add(attribute);
      }
    }
    if (!hasModelFor(need)) {
      missing.add(Gpu.MODEL + "=" + String.join("|", need.gpu().models()));
    }
    return missing.isEmpty() ? List.of() : List.copyOf(missing);
  }

  /** Whether it {@link #lacks} nothing. */
  boolean hasAttributesFor(Need need) {
    return lacks(need).isEmpty();
  }

  /**
   * Whether this is a file system for which the cluster has no source. Amazon's agent mounts EFS
   * itself, and a stand-in has no volumes at all.
   */
  private boolean lacksSource(String attribute) {
    return attribute.startsWith(FILE_SYSTEM)
        && attributes.containsKey(ImageNeed.OWN_AGENT)
        && !attributes.containsKey(ImageNeed.STAND_IN)
        && !attributes.containsKey(attribute.replaceFirst("=.*", ""));
  }

  private boolean hasModelFor(Need need) {
    return need.gpu().models().isEmpty() || need.gpu().allows(gpuModel());
  }

  private boolean meets(String attribute) {
    int sign = attribute.indexOf('=');
    if (sign < 0) {
      return attribute.equals(CONTAINERS)
          ? agent.runsContainers()
          : attributes.containsKey(attribute);
    }
    String value = attributes.get(attribute.substring(0, sign));
    return value == null || value.equals(attribute.substring(sign + 1));
  }

  int tasksOf(String group) {
    return groups.getOrDefault(group, 0);
  }

  @Override
  public @Nullable String attribute(String name) {
    return attributes.get(name);
  }

  @Override
  public Collection<String> taskGroups() {
    return groups.keySet();
  }

  @Override
  public boolean isAgentConnected() {
    return agent.connected();
  }

  @Override
  public String agentVersion() {
    return agent.version();
  }

  @Override
  public String ec2InstanceId() {
    return agent.ec2InstanceId();
  }

  @Override
  public long registeredAtMillis() {
    return agent.registeredAtMillis();
  }

  @Override
  public int runningTasksCount() {
    return groups.values().stream().mapToInt(Integer::intValue).sum();
  }
}
