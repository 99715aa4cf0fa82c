package dev.ordinal.scheduler.chain;

import com.google.common.collect.Multiset;
import java.util.List;
import java.util.Map;

/** Estimates how much of an instance's free GPU capacity the usual tasks cannot use. */
record Fragmentation(List<Multiset.Entry<GpuTask>> sizes) {
  static Fragmentation of(Multiset<GpuTask> tasks, Map<String, Long> supply) {
    return new Fragmentation(List.copyOf(tasks.entrySet()));
  }

  double waste(Vacancy vacancy) {
    double waste = 0;
    for (Multiset.Entry<GpuTask> size : sizes) {
      GpuTask task = size.getElement();
      boolean fits =
          task.cpu() <= vacancy.cpu()
              && task.memory() <= vacancy.memory()
              && task.gpu().allows(vacancy.model());
      long usable = vacancy.unused() < task.gpu().count() ? 0 : (long) vacancy.unused() * Gpu.WHOLE;
      usable += vacancy.shares().stream().filter(free -> free >= task.gpu().milli()).sum();
      waste += (double) size.getCount() * (vacancy.gpuMilli() - (fits ? usable : 0));
    }
    return waste;
  }
}
