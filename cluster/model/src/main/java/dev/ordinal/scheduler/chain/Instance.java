package dev.ordinal.scheduler.chain;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.scheduler.query.Subject;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A container instance, as a scheduler sees it at one moment.
 *
 * @param takesTasks whether its operator lets new tasks go there
 * @param attributes values by name, empty for those without
 * @param groups how many tasks that are to run it has, by their group
 */
public record Instance(
    String id,
    boolean takesTasks,
    Agent agent,
    Free free,
    SortedMap<String, String> attributes,
    SortedMap<String, Integer> groups)
    implements Subject {
  public Instance {
    // An immutable map is not copied again, so all versions of an instance share their attributes.
    attributes = ImmutableSortedMap.copyOf(attributes);
    groups = ImmutableSortedMap.copyOf(groups);
  }

  /**
   * Who runs the tasks there.
   *
   * @param ec2InstanceId empty if it never told
   * @param runsContainers false: it runs tasks as processes
   */
  public record Agent(
      boolean connected,
      String version,
      String ec2InstanceId,
      long registeredAtMillis,
      boolean runsContainers) {
    /** One that runs containers. */
    public Agent(boolean connected, String version, String ec2InstanceId, long registeredAtMillis) {
      this(connected, version, ec2InstanceId, registeredAtMillis, true);
    }
  }

  /** The same with so much more room, in units of 1,024 a core and in MiB. */
  public Instance withRoom(long cpu, long memory) {
    Free more = new Free(free.cpu() + cpu, free.memory() + memory, free.takenPorts(), free.gpus());
    return new Instance(id, takesTasks, agent, more, attributes, groups);
  }

  /** The same with one task more. */
  public Instance with(Need need, String group) {
    SortedMap<String, Integer> more = new TreeMap<>(groups);
    more.merge(group, 1, Integer::sum);
    return new Instance(id, takesTasks, agent, free.without(need), attributes, more);
  }

  /** The same with one task less. */
  public Instance without(Need need, String group) {
    SortedMap<String, Integer> fewer = new TreeMap<>(groups);
    fewer.computeIfPresent(group, (_, tasks) -> tasks > 1 ? tasks - 1 : null);
    SortedSet<Port> taken = new TreeSet<>(free.takenPorts());
    taken.removeAll(need.ports());
    Free more =
        new Free(
            free.cpu() + need.cpu(),
            free.memory() + need.memory(),
            taken,
            free.gpus() + need.gpus());
    return new Instance(id, takesTasks, agent, more, attributes, fewer);
  }

  /** The attributes that a task with this need requires and that it does not have. */
  public List<String> lacks(Need need) {
    if (need.attributes().isEmpty() && need.containerAttributes().isEmpty()) {
      return List.of();
    }
    List<String> ofContainers = agent.runsContainers() ? need.containerAttributes() : List.of();
    return Stream.concat(need.attributes().stream(), ofContainers.stream())
        .filter(attribute -> !meets(attribute))
        .toList();
  }

  private boolean meets(String attribute) {
    int sign = attribute.indexOf('=');
    if (sign < 0) {
      return attributes.containsKey(attribute);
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
