package dev.ordinal.manager.placement;

import com.google.common.base.Splitter;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.ResourceRequirement;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Translates between the {@code resourceRequirements} of containers and the GPUs of their task.
 * Whole GPUs go to one container each. The shares of a task's containers add up on one device.
 */
public final class GpuRequirements {
  public static final int MODELS_LENGTH_MAX = 512;

  /** Tells a container its {@link #share}. */
  @Internal public static final String SHARE_VARIABLE = "ORDINAL_GPU_SHARE";

  private static final Splitter MODELS = Splitter.on('|').trimResults();

  private GpuRequirements() {}

  /** The requirements of a container that needs this. */
  public static List<ResourceRequirement> of(GpuNeed need) {
    List<ResourceRequirement> all = new ArrayList<>();
    if (need.count() > 0) {
      all.add(new ResourceRequirement(need.amount(), ResourceRequirement.GPU));
    }
    if (!need.models().isEmpty()) {
      all.add(
          new ResourceRequirement(String.join("|", need.models()), ResourceRequirement.GPU_MODEL));
    }
    return List.copyOf(all);
  }

  /** The share of a GPU that a container asks for, such as {@code 0.25}. */
  public static Optional<String> share(ContainerDefinition container) {
    return Optional.of(need(List.of(container))).filter(GpuNeed::isShare).map(GpuNeed::amount);
  }

  /** What all containers need together; throws {@link EcsException} if that is not valid. */
  static GpuNeed need(TaskDefinition definition) {
    return need(definition.containerDefinitions());
  }

  private static GpuNeed need(List<ContainerDefinition> containers) {
    List<GpuNeed> amounts = new ArrayList<>();
    List<String> models = List.of();
    for (ContainerDefinition container : containers) {
      for (ResourceRequirement each :
          Objects.requireNonNullElse(
              container.resourceRequirements(), List.<ResourceRequirement>of())) {
        switch (each.type()) {
          case ResourceRequirement.GPU -> amounts.add(amount(container, each.value()));
          case ResourceRequirement.GPU_MODEL -> models = common(models, container, each.value());
          default -> throw invalid("type", container, "one of GPU, GPU_MODEL", each.type());
        }
      }
    }
    return (amounts.isEmpty() ? GpuNeed.NONE : sum(amounts)).ofModels(models);
  }

  private static GpuNeed amount(ContainerDefinition container, String value) {
    try {
      return GpuNeed.parse(value);
    } catch (IllegalArgumentException _) {
      throw invalid(
          "value",
          container,
          "a share from 0.001 to 0.999 or a number of GPUs from 1 to 999",
          value);
    }
  }

  private static GpuNeed sum(List<GpuNeed> amounts) {
    if (amounts.stream().noneMatch(GpuNeed::isShare)) {
      return GpuNeed.whole(amounts.stream().mapToInt(GpuNeed::count).sum());
    }
    long milli = amounts.stream().mapToLong(GpuNeed::totalMilli).sum();
    if (milli > Gpu.WHOLE) {
      throw EcsException.invalid(
          "A task has whole GPUs, or shares that fit on one GPU. Its containers ask for %s.",
          amounts.stream().map(GpuNeed::amount).collect(Collectors.joining(" + ")));
    }
    return GpuNeed.share((int) milli);
  }

  private static List<String> common(
      List<String> before, ContainerDefinition container, String value) {
    if (value.length() > MODELS_LENGTH_MAX) {
      throw EcsException.invalid(
          "The GPU models of container '%s' have at most %d characters, not %d.",
          String.valueOf(container.name()), MODELS_LENGTH_MAX, value.length());
    }
    List<String> named = MODELS.splitToList(value);
    if (named.contains("")) {
      throw invalid("value", container, "a list of GPU models such as T4|A10", value);
    }
    List<String> both = before.isEmpty() ? named : named.stream().filter(before::contains).toList();
    if (both.isEmpty()) {
      throw EcsException.invalid(
          "The GPUs of a task are of one model, but its containers ask for %s and for %s.",
          String.join("|", before), value);
    }
    return both;
  }

  private static EcsException invalid(
      String field, ContainerDefinition container, String expected, String value) {
    return EcsException.invalid(
        "resourceRequirements.%s of container '%s' is %s, not '%s'.",
        field, String.valueOf(container.name()), expected, value);
  }

  /**
   * Gives the GPUs of a new task to its containers.
   *
   * @param definition with the task's overrides
   * @param gpuIds if these are too few, the task gets none
   */
  public static Task assign(Task task, TaskDefinition definition, List<String> gpuIds) {
    if (gpuIds.isEmpty() || gpuIds.size() < need(definition).count()) {
      return task;
    }
    List<Container> containers = new ArrayList<>();
    int given = 0;
    for (Container container : task.progress().containers()) {
      int count = definition.containerDefinitions().get(containers.size()).gpus();
      List<String> own = gpuIds.size() == 1 ? gpuIds : gpuIds.subList(given, given + count);
      containers.add(count == 0 ? container : container.withGpus(List.copyOf(own)));
      given += count;
    }
    return task.with(Task.Progress.begun(containers));
  }
}
