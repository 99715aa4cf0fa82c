package dev.ordinal.batch.model;

import com.google.common.primitives.Ints;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.placement.MainContainer;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.placement.TaskSize;
import dev.ordinal.scheduler.chain.Topology;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a job sets for its tasks, in place of their definition. The first four fields are a {@link
 * TaskSize}. Size and environment are those of the first essential container. Null means as
 * defined.
 *
 * @param strategy {@code TYPE} or {@code TYPE:FIELD}; null: spare GPUs, then {@value
 *     #STRATEGY_USUAL}
 * @param topology null: any
 */
@RecordBuilder
public record TaskSettings(
    @Nullable Integer cpu,
    @Nullable Integer memory,
    @Nullable String gpus,
    @Nullable List<String> gpuModels,
    @Nullable String strategy,
    @Nullable SortedMap<String, String> environment,
    @Nullable Topology topology)
    implements TaskSettingsBuilder.With {
  public static final TaskSettings NONE = TaskSettingsBuilder.builder().build();

  /** The default strategy. It packs tasks tightly, to leave capacity for large ones. */
  public static final String STRATEGY_USUAL = "binpack:memory";

  private static final String JOB_VARIABLE = "ORDINAL_JOB";

  public TaskSettings {
    topology = Topology.ANY.equals(topology) ? null : topology;
    if (topology != null) {
      PlacementRules.check(topology);
    }
    TaskSize size = new TaskSize(cpu, memory, gpus, gpuModels);
    gpus = size.gpus();
    gpuModels = size.gpuModels();
    environment =
        environment == null || environment.isEmpty()
            ? null
            : Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    if (environment != null
        && (environment.containsKey(JOB_VARIABLE) || environment.containsKey(GangVariables.RANK))) {
      throw new IllegalArgumentException(
          "the scheduler sets %s and %s; choose another name"
              .formatted(JOB_VARIABLE, GangVariables.RANK));
    }
  }

  /** With any topology. */
  public TaskSettings(
      @Nullable Integer cpu,
      @Nullable Integer memory,
      @Nullable String gpus,
      @Nullable List<String> gpuModels,
      @Nullable String strategy,
      @Nullable SortedMap<String, String> environment) {
    this(cpu, memory, gpus, gpuModels, strategy, environment, null);
  }

  public Topology topologyOrAny() {
    return Objects.requireNonNullElse(topology, Topology.ANY);
  }

  public TaskSize size() {
    return new TaskSize(cpu, memory, gpus, gpuModels);
  }

  public PlacementStrategy placementStrategy() {
    return PlacementRules.strategyNamed(Objects.requireNonNullElse(strategy, STRATEGY_USUAL));
  }

  /** The number that a task has in its job. */
  public static Optional<Integer> numberOf(Task task) {
    return task.overrides().containerOverrides().stream()
        .flatMap(each -> Stream.ofNullable(each.environment()).flatMap(List::stream))
        .filter(variable -> GangVariables.RANK.equals(variable.name()))
        .findFirst()
        .map(variable -> Ints.tryParse(String.valueOf(variable.value())))
        .filter(number -> number >= 0);
  }

  Task.Overrides overrides(
      TaskDefinition definition,
      List<String> command,
      String job,
      int number,
      SortedMap<String, String> defaults) {
    List<KeyValuePair> variables = new ArrayList<>();
    variables.add(new KeyValuePair(JOB_VARIABLE, job));
    variables.add(new KeyValuePair(GangVariables.RANK, Integer.toString(number)));
    SortedMap<String, String> all = new TreeMap<>(defaults);
    if (environment != null) {
      all.putAll(environment);
    }
    all.forEach((name, value) -> variables.add(new KeyValuePair(name, value)));
    return new MainContainer(command, variables, size()).overrides(definition);
  }
}
