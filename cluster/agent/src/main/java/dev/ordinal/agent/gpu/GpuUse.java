package dev.ordinal.agent.gpu;

import org.jspecify.annotations.Nullable;

/**
 * What one task uses of its GPUs.
 *
 * @param milli the busy thousandths of a GPU; null: unknown, as on a MIG device
 * @param memoryMib 0 also if it is unknown
 */
public record GpuUse(@Nullable Long milli, long memoryMib) {
  GpuUse plus(GpuUse other) {
    return new GpuUse(
        milli == null || other.milli == null ? null : milli + other.milli,
        memoryMib + other.memoryMib);
  }
}
