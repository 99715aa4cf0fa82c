package dev.ordinal.batch.model;

import com.google.common.primitives.Ints;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.ContainerDefinition.ResourceRequirement;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a job sets for its tasks, in place of their definition. Size and environment are those of
 * the first essential container. Null means as defined.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param gpus a number of devices, or a share of one such as {@code 0.25}
 * @param gpuModels any of them will do
 * @param strategy {@code TYPE} or {@code TYPE:FIELD}; null: {@value #STRATEGY_USUAL}
 */
public record TaskSettings(
    @Nullable Integer cpu,
    @Nullable Integer memory,
    @Nullable String gpus,
    @Nullable List<String> gpuModels,
    @Nullable String strategy,
    @Nullable SortedMap<String, String> environment) {
  public static final TaskSettings NONE = new TaskSettings(null, null, null, null, null, null);

  /** It packs tasks tightly, to leave room for large ones. */
  public static final String STRATEGY_USUAL = "binpack:memory";

  private static final String NO_GPUS = "0";
  private static final String JOB_VARIABLE = "ORDINAL_JOB";
  private static final String TASK_VARIABLE = "ORDINAL_TASK";

  public TaskSettings {
    if (cpu != null && cpu < 0) {
      throw new IllegalArgumentException("cpu must be 0 or more, not " + cpu);
    } else if (memory != null && memory < 1) {
      throw new IllegalArgumentException("memory must be more than 0, not " + memory);
    }
    gpus = gpus == null ? null : amount(gpus);
    gpuModels = gpuModels == null || gpuModels.isEmpty() ? null : List.copyOf(gpuModels);
    environment =
        environment == null || environment.isEmpty()
            ? null
            : Collections.unmodifiableSortedMap(new TreeMap<>(environment));
    if (environment != null
        && (environment.containsKey(JOB_VARIABLE) || environment.containsKey(TASK_VARIABLE))) {
      throw new IllegalArgumentException(
          "the scheduler sets %s and %s; choose another name"
              .formatted(JOB_VARIABLE, TASK_VARIABLE));
    }
  }

  /** Programs that write JSON often give a whole number as {@code 2.0}. */
  private static String amount(String gpus) {
    String plain = gpus.endsWith(".0") ? gpus.substring(0, gpus.length() - 2) : gpus;
    return plain.equals(NO_GPUS) ? plain : GpuNeed.parse(plain).amount();
  }

  /** The part that decides where tasks go. */
  public TaskSettings withoutEnvironment() {
    return environment == null
        ? this
        : new TaskSettings(cpu, memory, gpus, gpuModels, strategy, null);
  }

  public PlacementStrategy placementStrategy() {
    return PlacementRules.strategyNamed(Objects.requireNonNullElse(strategy, STRATEGY_USUAL));
  }

  /** The number that a task has in its job. */
  public static Optional<Integer> numberOf(Task task) {
    return task.overrides().containerOverrides().stream()
        .flatMap(each -> Stream.ofNullable(each.environment()).flatMap(List::stream))
        .filter(variable -> TASK_VARIABLE.equals(variable.name()))
        .findFirst()
        .map(variable -> Ints.tryParse(String.valueOf(variable.value())))
        .filter(number -> number >= 0);
  }

  Task.Overrides overrides(
      TaskDefinition definition, List<String> command, String job, int number) {
    List<ContainerDefinition> all = definition.containerDefinitions();
    ContainerDefinition first =
        all.stream().filter(ContainerDefinition::isEssential).findFirst().orElseThrow();
    List<KeyValuePair> variables = new ArrayList<>();
    variables.add(new KeyValuePair(JOB_VARIABLE, job));
    variables.add(new KeyValuePair(TASK_VARIABLE, Integer.toString(number)));
    if (environment != null) {
      environment.forEach((name, value) -> variables.add(new KeyValuePair(name, value)));
    }
    var container =
        new Task.Overrides.OfContainer(
            first.name(),
            command.isEmpty() ? null : command,
            variables,
            cpu,
            memory,
            first.memoryReservation() == null ? null : memory,
            null,
            requirements(first));
    // A size of the whole task would hide the container's new one.
    return new Task.Overrides(
        List.of(container),
        null,
        definition.cpu() == null ? null : total(cpu, all, first, ContainerDefinition::cpu),
        definition.memory() == null
            ? null
            : total(memory, all, first, ContainerDefinition::reservedMemory));
  }

  private static @Nullable String total(
      @Nullable Integer own,
      List<ContainerDefinition> all,
      ContainerDefinition replaced,
      ToLongFunction<ContainerDefinition> amount) {
    return own == null
        ? null
        : Long.toString(own + all.stream().mapToLong(amount).sum() - amount.applyAsLong(replaced));
  }

  private @Nullable List<ResourceRequirement> requirements(ContainerDefinition container) {
    if (gpus == null && gpuModels == null) {
      return null;
    }
    List<ResourceRequirement> all =
        new ArrayList<>(Objects.requireNonNullElse(container.resourceRequirements(), List.of()));
    boolean wantsNone = NO_GPUS.equals(gpus);
    all.removeIf(each ->
        ResourceRequirement.GPU.equals(each.type())
            ? gpus != null
            : gpuModels != null || wantsNone);
    GpuNeed own = gpus == null || wantsNone ? GpuNeed.NONE : GpuNeed.parse(gpus);
    all.addAll(GpuRequirements.of(gpuModels == null ? own : own.ofModels(gpuModels)));
    return all;
  }
}
