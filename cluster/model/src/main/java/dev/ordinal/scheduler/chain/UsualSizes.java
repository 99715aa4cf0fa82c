package dev.ordinal.scheduler.chain;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.util.Comparator;
import java.util.List;

/** The most frequent sizes of tasks, and how much GPU capacity they can use on an instance. */
final class UsualSizes {
  private static final int SIZES_MAX = 64;

  /** Ascending by their amount of GPU. The weights add up to 1. */
  private final Weighted[] sizes;

  /** What all tasks together need beside a thousandth of a GPU. */
  private final double cpuPerMilli;

  private final double memoryPerMilli;

  /** The reciprocals save divisions in the inner loop. */
  private record Weighted(
      long cpu, long memory, int gpuMilli, double perCpu, double perMemory, double weight) {}

  UsualSizes(Multiset<GpuTask> tasks) {
    Multiset<Dimensions> all = LinkedHashMultiset.create();
    double cpu = 1;
    double memory = 1;
    double gpu = 1;
    for (Multiset.Entry<GpuTask> each : tasks.entrySet()) {
      GpuTask task = each.getElement();
      all.add(new Dimensions(task.cpu(), task.memory(), task.gpu().totalMilli()), each.getCount());
      double count = each.getCount();
      cpu += count * task.cpu();
      memory += count * task.memory();
      gpu += count * task.gpu().totalMilli();
    }
    this.cpuPerMilli = cpu / gpu;
    this.memoryPerMilli = memory / gpu;
    List<Multiset.Entry<Dimensions>> usual =
        Multisets.copyHighestCountFirst(all).entrySet().stream().limit(SIZES_MAX).toList();
    double total = usual.stream().mapToDouble(UsualSizes::weight).sum();
    this.sizes =
        usual.stream()
            .map(each -> weighted(each.getElement(), weight(each) / total))
            .sorted(Comparator.comparingInt(Weighted::gpuMilli))
            .toArray(Weighted[]::new);
  }

  /** Small tasks count more, because they are the ones that fill the last gaps. */
  private static double weight(Multiset.Entry<Dimensions> size) {
    return size.getCount() / Math.sqrt((double) size.getElement().gpuMilli());
  }

  private static Weighted weighted(Dimensions size, double weight) {
    return new Weighted(
        size.cpu(),
        size.memory(),
        Math.toIntExact(size.gpuMilli()),
        1.0 / size.cpu(),
        1.0 / size.memory(),
        weight);
  }

  /**
   * The thousandths that tasks will be able to use, as a mean over the sizes. For a size that fits,
   * it is the mean of four estimates. The first counts twice.
   *
   * <ol>
   *   <li>All that is free on the devices that have capacity for the size.
   *   <li>The part of that for which CPU and memory last, at the rate of this size.
   *   <li>The same at the rate of all tasks together.
   *   <li>What tasks of only this size would take.
   * </ol>
   *
   * The first sees only the next task. The others see early that a remainder will be stranded.
   */
  double usableMilli(Vacancy vacancy) {
    // Half a unit keeps an exact fit from being rounded down, and 0 from meeting infinity.
    double cpu = vacancy.cpu() + 0.5;
    double memory = vacancy.memory() + 0.5;
    long mixed = (long) Math.min(cpu / cpuPerMilli, memory / memoryPerMilli);
    double sum = 0;
    int amount = 0;
    long reachable = 0;
    long places = 0;
    for (Weighted size : sizes) {
      if (size.cpu > vacancy.cpu() || size.memory > vacancy.memory()) {
        continue;
      } else if (size.gpuMilli != amount) {
        amount = size.gpuMilli;
        reachable = vacancy.gpuMilliFor(amount);
        places = vacancy.placesFor(amount);
      }
      if (places == 0) {
        break;
      }
      double tasks = Math.min(cpu * size.perCpu, memory * size.perMemory);
      long lasting = Math.min(reachable, (long) (tasks * amount)) + Math.min(reachable, mixed);
      sum += size.weight * (2 * reachable + lasting + Math.min(places, (long) tasks) * amount);
    }
    return sum / 5;
  }
}
