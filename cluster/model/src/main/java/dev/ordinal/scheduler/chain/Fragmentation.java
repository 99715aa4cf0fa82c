package dev.ordinal.scheduler.chain;

import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * What the free GPU capacity of an instance is worth to the usual tasks. Placing each task where
 * least of it is lost is the method of Weng et al., "Beware of Fragmentation" (USENIX ATC 2023).
 * Here a model is worth more if tasks depend on it, and {@link UsualSizes} looks further ahead.
 */
final class Fragmentation {
  /** How much more a model is worth for each unit of {@link #pressure}. */
  private static final double SCARCITY = 0.2;

  private static final double PRESSURE_MAX = 2;

  private final Multiset<GpuTask> tasks;
  private final Map<String, Long> supply;
  private final Map<String, Model> models = new HashMap<>();

  private record Model(UsualSizes sizes, double price) {}

  /**
   * @param supply the free thousandths of each model
   */
  Fragmentation(Multiset<GpuTask> tasks, Map<String, Long> supply) {
    this.tasks = Multisets.copyHighestCountFirst(tasks);
    this.supply = supply;
  }

  /** In thousandths of a GPU that no task depends on. */
  double worth(Vacancy vacancy) {
    Model model = models.computeIfAbsent(vacancy.model(), this::model);
    return model.price() * model.sizes().usableMilli(vacancy);
  }

  private Model model(String name) {
    return new Model(
        new UsualSizes(Multisets.filter(tasks, task -> task.gpu().allows(name))),
        1 + SCARCITY * Math.min(PRESSURE_MAX, pressure(name)));
  }

  /** The part of all demand that names this model, over the part of all supply that can meet it. */
  private double pressure(String model) {
    double all = 1;
    double named = 0;
    for (Multiset.Entry<GpuTask> size : tasks.entrySet()) {
      GpuNeed gpu = size.getElement().gpu();
      double demand = (double) size.getCount() * gpu.totalMilli();
      all += demand;
      named += gpu.models().contains(model) ? demand / supplyOf(gpu.models()) : 0;
    }
    return named / all * supplyOf(supply.keySet());
  }

  private double supplyOf(Collection<String> names) {
    return 1.0 + names.stream().mapToLong(name -> supply.getOrDefault(name, 0L)).sum();
  }
}
