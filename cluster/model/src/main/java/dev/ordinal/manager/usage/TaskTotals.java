package dev.ordinal.manager.usage;

import com.google.common.primitives.Longs;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a task has really used in its whole run. A stopped task has these figures as attributes.
 * Null means unknown.
 *
 * @param cpuMillis its processor time
 * @param peakCpu units, in its busiest ten seconds
 * @param meanMemory MiB
 * @param peakMemory MiB
 * @param meanGpuMilli the busy thousandths of GPUs
 * @param peakGpuMemory MiB
 */
public record TaskTotals(
    @Nullable Long cpuMillis,
    @Nullable Long peakCpu,
    @Nullable Long meanMemory,
    @Nullable Long peakMemory,
    @Nullable Long meanGpuMilli,
    @Nullable Long peakGpuMemory) {
  public static final TaskTotals UNKNOWN = new TaskTotals(null, null, null, null, null, null);
  public static final long UNITS_A_CORE = 1_024;

  private static final String CPU_TIME = "ordinal.used.cpu-millis";
  private static final String PEAK_CPU = "ordinal.used.peak-cpu";
  private static final String MEAN_MEMORY = "ordinal.used.mean-memory";
  private static final String PEAK_MEMORY = "ordinal.used.peak-memory";
  private static final String MEAN_GPU = "ordinal.used.mean-gpu-milli";
  private static final String PEAK_GPU_MEMORY = "ordinal.used.peak-gpu-memory";

  /** No machine reaches these, and a faulty agent must not make the sums of a share overflow. */
  private static final long MILLIS_MAX = 1L << 44;

  private static final long AMOUNT_MAX = 1L << 26;

  public TaskTotals {
    cpuMillis = plausible(cpuMillis, MILLIS_MAX);
    peakCpu = plausible(peakCpu, AMOUNT_MAX);
    meanMemory = plausible(meanMemory, AMOUNT_MAX);
    peakMemory = plausible(peakMemory, AMOUNT_MAX);
    meanGpuMilli = plausible(meanGpuMilli, AMOUNT_MAX);
    peakGpuMemory = plausible(peakGpuMemory, AMOUNT_MAX);
  }

  private static @Nullable Long plausible(@Nullable Long value, long most) {
    return value == null || value < 0 || value > most ? null : value;
  }

  public static TaskTotals of(Task task) {
    return new TaskTotals(
        read(task, CPU_TIME),
        read(task, PEAK_CPU),
        read(task, MEAN_MEMORY),
        read(task, PEAK_MEMORY),
        read(task, MEAN_GPU),
        read(task, PEAK_GPU_MEMORY));
  }

  /** Empty if no figure is known. */
  public static Optional<TaskTotals> find(Task task) {
    return Optional.of(of(task)).filter(totals -> !totals.equals(UNKNOWN));
  }

  private static @Nullable Long read(Task task, String name) {
    for (Attribute each : task.setup().attributes()) {
      if (each.name().equals(name)) {
        return Longs.tryParse(String.valueOf(each.value()));
      }
    }
    return null;
  }

  /** Returns the task with the known figures as further attributes. */
  public Task addTo(Task task) {
    if (equals(UNKNOWN)) {
      return task;
    }
    List<Attribute> all = new ArrayList<>(task.setup().attributes());
    add(all, CPU_TIME, cpuMillis);
    add(all, PEAK_CPU, peakCpu);
    add(all, MEAN_MEMORY, meanMemory);
    add(all, PEAK_MEMORY, peakMemory);
    add(all, MEAN_GPU, meanGpuMilli);
    add(all, PEAK_GPU_MEMORY, peakGpuMemory);
    return task.with(task.createdAt(), task.progress(), task.setup().withAttributes(all));
  }

  private static void add(List<Attribute> all, String name, @Nullable Long value) {
    if (value != null) {
      all.add(Attribute.of(name, value.toString()));
    }
  }

  /** Returns the amount of a resource times milliseconds, for a run of this length. */
  Optional<Long> over(long runMillis, Resources.Kind kind) {
    return switch (kind) {
      case CPU -> Optional.ofNullable(cpuMillis).map(time -> time * UNITS_A_CORE);
      case MEMORY -> Optional.ofNullable(meanMemory).map(mean -> mean * runMillis);
      case GPU -> Optional.ofNullable(meanGpuMilli).map(mean -> mean * runMillis);
    };
  }
}
