package dev.ordinal.scheduler.chain;

import com.google.common.collect.ImmutableSortedSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * What is left on an instance.
 *
 * @param cpu units, 1,024 a core
 * @param memory MiB
 * @param takenPorts all others are free
 * @param devices all its GPUs, in the order of their registration
 */
public record Free(long cpu, long memory, SortedSet<Port> takenPorts, List<Gpu> devices) {
  public Free {
    takenPorts = ImmutableSortedSet.copyOf(takenPorts);
    devices = List.copyOf(devices);
  }

  /** With this many unused GPUs, whose IDs count from 0. */
  public Free(long cpu, long memory, SortedSet<Port> takenPorts, int gpus) {
    this(
        cpu,
        memory,
        takenPorts,
        IntStream.range(0, gpus).mapToObj(id -> new Gpu(Integer.toString(id), Gpu.WHOLE)).toList());
  }

  /** Without GPUs. */
  public Free(long cpu, long memory, SortedSet<Port> takenPorts) {
    this(cpu, memory, takenPorts, List.of());
  }

  /** The number of GPUs that no task uses. */
  public int gpus() {
    return (int) (largestGpuMilli() / Gpu.WHOLE);
  }

  /** The free thousandths of all GPUs together. */
  public long gpuMilli() {
    long sum = 0;
    for (Gpu device : devices) {
      sum += device.freeMilli();
    }
    return sum;
  }

  /** The most thousandths that one task can get: all unused GPUs, or else the largest share. */
  public long largestGpuMilli() {
    long whole = 0;
    int share = 0;
    for (int index = 0; index < devices.size(); index++) {
      int free = devices.get(index).freeMilli();
      whole += free == Gpu.WHOLE ? free : 0;
      share = Math.max(share, free);
    }
    return Math.max(whole, share);
  }

  /**
   * The IDs of the GPUs that a task gets; fewer than it needs if it does not fit. A share gets the
   * fullest device that has capacity. Among equal devices, the first are taken.
   */
  public List<String> gpusFor(GpuNeed need) {
    if (need.count() == 0) {
      return List.of();
    }
    return devices.stream()
        .filter(device -> device.freeMilli() >= need.milli())
        .sorted(Comparator.comparingInt(Gpu::freeMilli))
        .limit(need.count())
        .map(Gpu::id)
        .toList();
  }

  long of(Strategy.Amount amount) {
    return switch (amount) {
      case CPU -> cpu;
      case MEMORY -> memory;
    };
  }

  /** What is left once a task has taken {@code need}, on the GPUs with these IDs. */
  Free without(Need need, List<String> gpuIds) {
    SortedSet<Port> taken = takenPorts;
    if (!need.ports().isEmpty()) {
      taken = new TreeSet<>(takenPorts);
      taken.addAll(need.ports());
    }
    return new Free(
        cpu - need.cpu(), memory - need.memory(), taken, adding(-need.gpu().milli(), gpuIds));
  }

  /** What is free once such a task has ended. */
  Free with(Need need, List<String> gpuIds) {
    SortedSet<Port> taken = new TreeSet<>(takenPorts);
    taken.removeAll(need.ports());
    return new Free(
        cpu + need.cpu(), memory + need.memory(), taken, adding(need.gpu().milli(), gpuIds));
  }

  private List<Gpu> adding(int milli, List<String> gpuIds) {
    if (gpuIds.isEmpty()) {
      return devices;
    }
    List<Gpu> after = new ArrayList<>(devices);
    after.replaceAll(
        gpu -> gpuIds.contains(gpu.id()) ? new Gpu(gpu.id(), gpu.freeMilli() + milli) : gpu);
    return after;
  }
}
