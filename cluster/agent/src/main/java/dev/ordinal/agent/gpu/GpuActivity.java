package dev.ordinal.agent.gpu;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One sample of all GPUs, which it divides among the tasks by their processes.
 *
 * @param strangers the processes whose IDs mean nothing to the agent, as when it runs in a PID
 *     namespace
 */
public record GpuActivity(
    GpuInventory gpus, List<Memory> processes, Set<Long> strangers, List<Load> loads) {
  private static final long MILLI_A_PERCENT = 10;

  /**
   * A process on one GPU.
   *
   * @param gpu its UUID
   * @param mib null: the driver does not tell
   */
  public record Memory(String gpu, long process, @Nullable Long mib) {}

  /**
   * The time that a process has kept one GPU busy.
   *
   * @param gpu its index
   */
  public record Load(String gpu, long process, long percent) {}

  /**
   * A task with GPUs.
   *
   * @param before the GPUs as they were when it started
   * @param shared those of its IDs that other tasks have too
   */
  public record User(
      List<String> ids, Set<Long> processes, GpuInventory before, Set<String> shared) {}

  public GpuActivity with(List<Load> measured) {
    return new GpuActivity(gpus, processes, strangers, measured);
  }

  /** Whether the task is not alone on a busy GPU, so that {@link #of} needs the loads. */
  public boolean needsLoads(User task) {
    return gpus.listed(task.ids).stream()
        .filter(gpu -> Objects.requireNonNullElse(gpu.figures().busyPercent(), 0L) > 0)
        .map(this::on)
        .anyMatch(all -> !own(all, task).isEmpty() && own(all, task).size() < all.size());
  }

  /** Empty if nothing is known about one of the task's GPUs. */
  public Optional<GpuUse> of(User task) {
    List<GpuUse> known =
        task.ids.stream()
            .flatMap(id -> gpus.find(id).flatMap(gpu -> of(task, id, gpu)).stream())
            .toList();
    return known.stream().reduce(GpuUse::plus).filter(_ -> known.size() == task.ids.size());
  }

  private Optional<GpuUse> of(User task, String id, GpuDevice gpu) {
    List<Memory> all = on(gpu);
    List<Memory> own = own(all, task);
    Optional<GpuUse> whole = task.shared.contains(id) ? Optional.empty() : growth(task, gpu);
    if (own.isEmpty()) {
      boolean isTraceable =
          !all.isEmpty() && all.stream().noneMatch(each -> strangers.contains(each.process));
      return isTraceable || (all.isEmpty() && Objects.equals(gpu.figures().busyPercent(), 0L))
          ? Optional.of(new GpuUse(0L, all.isEmpty() ? memoryOf(whole) : 0))
          : whole;
    }
    long memory =
        own.stream().anyMatch(each -> each.mib == null)
            ? memoryOf(whole)
            : own.stream().mapToLong(each -> Objects.requireNonNullElse(each.mib, 0L)).sum();
    // The driver lists a process under the physical GPU, so the first of the task's parts has it.
    boolean isCounted =
        gpus.listed(task.ids).stream()
            .takeWhile(each -> !each.equals(gpu))
            .anyMatch(each -> each.parent().equals(gpu.parent()));
    return Optional.of(
        new GpuUse(milli(gpu, task, own.size() == all.size()), isCounted ? 0 : memory));
  }

  private static long memoryOf(Optional<GpuUse> use) {
    return use.map(GpuUse::memoryMib).orElse(0L);
  }

  private @Nullable Long milli(GpuDevice gpu, User task, boolean isAlone) {
    Long busy = gpu.figures().busyPercent();
    if (busy == null) {
      return null;
    } else if (isAlone || busy == 0) {
      return busy * MILLI_A_PERCENT;
    }
    List<Load> here = loads.stream().filter(each -> each.gpu.equals(gpu.index())).toList();
    long all = here.stream().mapToLong(Load::percent).sum();
    long own =
        here.stream()
            .filter(each -> task.processes.contains(each.process))
            .mapToLong(Load::percent)
            .sum();
    // The figures of processes are from another moment, and can add up to more than the whole.
    return all == 0 ? null : Long.valueOf(busy * MILLI_A_PERCENT * own / all);
  }

  /** What has come to a GPU since the task started, for when processes cannot be traced. */
  private static Optional<GpuUse> growth(User task, GpuDevice gpu) {
    Long used = gpu.figures().usedMib();
    Long busy = gpu.figures().busyPercent();
    if (used == null && busy == null) {
      return Optional.empty();
    }
    GpuDevice.Figures before =
        task.before.find(gpu.uuid()).map(GpuDevice::figures).orElse(GpuDevice.Figures.NONE);
    long memory =
        used == null ? 0 : Math.max(0, used - Objects.requireNonNullElse(before.usedMib(), 0L));
    boolean isIdle = used != null && memory == 0;
    return Optional.of(
        new GpuUse(
            busy == null ? null : Long.valueOf(isIdle ? 0 : busy * MILLI_A_PERCENT), memory));
  }

  private List<Memory> on(GpuDevice gpu) {
    String parent = gpus.find(gpu.parent()).map(GpuDevice::uuid).orElse(gpu.uuid());
    return processes.stream()
        .filter(each -> each.gpu.equals(gpu.uuid()) || each.gpu.equals(parent))
        .toList();
  }

  private static List<Memory> own(List<Memory> all, User task) {
    return all.stream().filter(each -> task.processes.contains(each.process)).toList();
  }
}
