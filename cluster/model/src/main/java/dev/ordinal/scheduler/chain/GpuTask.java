package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/** The size of a task that needs GPUs. {@link Strategy.LeastFragmented} learns from these. */
@Internal
public record GpuTask(long cpu, long memory, GpuNeed gpu) {
  /** Null if the task needs no GPU. */
  public static @Nullable GpuTask of(Need need) {
    return need.gpus() == 0 ? null : new GpuTask(need.cpu(), need.memory(), need.gpu());
  }
}
