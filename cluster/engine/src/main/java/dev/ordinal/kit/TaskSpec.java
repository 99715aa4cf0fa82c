package dev.ordinal.kit;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.engine.work.Seconds;
import dev.ordinal.engine.work.TaskOptions;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.placement.MainContainer;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.placement.TaskSize;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Overrides of a task definition. All except tags and topology apply to its first essential
 * container. Null or empty means as defined.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param environment is added to that of the definition
 */
public record TaskSpec(
    @Nullable Integer cpu,
    @Nullable Integer memory,
    @Nullable GpuNeed gpus,
    List<String> command,
    Map<String, String> environment,
    Map<String, String> tags,
    Topology topology) {
  /** The task is as defined. */
  public static final TaskSpec NONE = new TaskSpec(null, null, null, List.of(), Map.of(), Map.of());

  public TaskSpec {
    command = List.copyOf(command);
    environment = ImmutableSortedMap.copyOf(environment);
    tags = ImmutableSortedMap.copyOf(tags);
    // A spec in a user's row may be older than this field.
    topology = Objects.requireNonNullElse(topology, Topology.ANY);
  }

  /** With any topology. */
  public TaskSpec(
      @Nullable Integer cpu,
      @Nullable Integer memory,
      @Nullable GpuNeed gpus,
      List<String> command,
      Map<String, String> environment,
      Map<String, String> tags) {
    this(cpu, memory, gpus, command, environment, tags, Topology.ANY);
  }

  /**
   * Places each task of a gang on a different instance. Tasks of other wishes may run there too.
   */
  public TaskSpec withDistinctInstance() {
    return with(topology.withDistinctInstance());
  }

  /** Keeps a gang on instances with one value of this attribute, such as a rack. */
  public TaskSpec withSameAttribute(String name) {
    return with(topology.withSameAttribute(name));
  }

  private TaskSpec with(Topology other) {
    return new TaskSpec(cpu, memory, gpus, command, environment, tags, other);
  }

  public TaskSpec withSize(int cpuUnits, int memoryMib) {
    return new TaskSpec(cpuUnits, memoryMib, gpus, command, environment, tags, topology);
  }

  public TaskSpec withGpus(GpuNeed need) {
    return new TaskSpec(cpu, memory, need, command, environment, tags, topology);
  }

  public TaskSpec withCommand(String... words) {
    return new TaskSpec(cpu, memory, gpus, List.of(words), environment, tags, topology);
  }

  /** Adds or replaces one variable. */
  public TaskSpec withEnvironment(String variable, String value) {
    return new TaskSpec(
        cpu, memory, gpus, command, plus(environment, variable, value), tags, topology);
  }

  /** Adds or replaces one tag. */
  public TaskSpec withTag(String key, String value) {
    return new TaskSpec(cpu, memory, gpus, command, environment, plus(tags, key, value), topology);
  }

  /** Sets a precedence from 0 to 1,000. The default is 200: above jobs, and below services. */
  public TaskSpec withPrecedence(int precedence) {
    return withTag(Entitlement.PRECEDENCE_TAG, Integer.toString(precedence));
  }

  /** Sets the share that the task counts towards; the default is the scheduler's name. */
  public TaskSpec withShare(String share) {
    return withTag(Entitlement.SHARE_TAG, share);
  }

  /**
   * Stops each attempt that has run for {@code time}. Waiting for capacity does not count. It is
   * rounded up to whole seconds.
   */
  public TaskSpec withTimeLimit(Duration time) {
    return withTag(TaskLimits.RUN_TAG, Seconds.of(time) + "s");
  }

  /**
   * Ends the task when its agent has been cut off for {@code time}, at least a minute. The default
   * is that of the cluster.
   */
  public TaskSpec withLostAfter(Duration time) {
    return withTag(TaskLimits.LOST_AFTER_TAG, Seconds.of(time) + "s");
  }

  /** Throws {@link IllegalArgumentException} if no container can have it. */
  TaskSize size() {
    return TaskSize.of(cpu, memory, gpus);
  }

  private static Map<String, String> plus(Map<String, String> before, String key, String value) {
    Map<String, String> after = new HashMap<>(before);
    after.put(key, value);
    return after;
  }

  /** Validates here and not in the constructor, so that one bad wish does not fail its policy. */
  TaskTemplate applyTo(TaskTemplate plain) {
    PlacementRules.check(topology);

    List<KeyValuePair> variables = new ArrayList<>();
    environment.forEach((name, value) -> variables.add(new KeyValuePair(name, value)));
    List<Tag> asked = new ArrayList<>();
    tags.forEach((key, value) -> asked.add(new Tag(key, value)));
    MainContainer main = new MainContainer(command, variables, size());
    return plain
        .with(TaskOptions.tagged(Tags.checked(asked)))
        .with(main.overrides(plain.definition()));
  }
}
