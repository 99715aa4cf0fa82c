package dev.ordinal.manager.inspect;

import com.google.common.base.Strings;
import com.google.common.primitives.Longs;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The GPUs of an instance.
 *
 * @param count with those in quarantine
 * @param freeMilli the thousandths that tasks can still get
 * @param memory MiB of the smallest; null: unknown, or shared with the machine
 * @param devices those that are not in quarantine
 */
public record GpuSummary(
    int count, long freeMilli, @Nullable String model, @Nullable Long memory, List<Gpu> devices) {

  /** Empty if the instance has no GPU. */
  public static Optional<GpuSummary> of(InstanceState state) {
    int count = state.instance().gpuIds().size();
    if (count == 0) {
      return Optional.empty();
    }
    Instance planned = state.forPlacement();
    List<Gpu> usable = planned.free().devices();
    return Optional.of(
        new GpuSummary(
            count,
            usable.stream().mapToLong(Gpu::freeMilli).sum(),
            Strings.emptyToNull(planned.gpuModel()),
            Longs.tryParse(Strings.nullToEmpty(planned.attribute(Capabilities.GPU_MEMORY))),
            usable));
  }
}
