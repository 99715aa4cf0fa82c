package dev.ordinal.manager.placement;

import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The size that a scheduler sets for the main container of a task. Null means as defined.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param gpus a number of devices, or a share of one such as {@code 0.25}
 * @param gpuModels any of them will do
 */
public record TaskSize(
    @Nullable Integer cpu,
    @Nullable Integer memory,
    @Nullable String gpus,
    @Nullable List<String> gpuModels) {
  /** Throws {@link IllegalArgumentException} if no container can have this size. */
  public TaskSize {
    if (cpu != null && cpu < 0) {
      throw new IllegalArgumentException("cpu must be 0 or more, not " + cpu);
    } else if (memory != null && memory < 1) {
      throw new IllegalArgumentException("memory must be more than 0, not " + memory);
    }
    gpus = gpus == null ? null : parse(gpus).amount();
    gpuModels = gpuModels == null || gpuModels.isEmpty() ? null : List.copyOf(gpuModels);
  }

  /** Returns the size with these GPUs and their models. */
  public static TaskSize of(
      @Nullable Integer cpu, @Nullable Integer memory, @Nullable GpuNeed gpus) {
    return gpus == null
        ? new TaskSize(cpu, memory, null, null)
        : new TaskSize(cpu, memory, gpus.amount(), gpus.models());
  }

  /**
   * Works like {@link GpuNeed#parse}, but also takes 0, and {@code 2.0} as JSON writers give it.
   */
  private static GpuNeed parse(String amount) {
    String plain = amount.endsWith(".0") ? amount.substring(0, amount.length() - 2) : amount;
    return plain.equals("0") ? GpuNeed.NONE : GpuNeed.parse(plain);
  }

  /** Returns the GPUs with their models, or null if their amount is as defined. */
  public @Nullable GpuNeed gpuNeed() {
    return gpus == null ? null : parse(gpus).ofModels(models());
  }

  List<String> models() {
    return gpuModels == null ? List.of() : gpuModels;
  }
}
