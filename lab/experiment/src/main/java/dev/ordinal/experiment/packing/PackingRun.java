package dev.ordinal.experiment.packing;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.experiment.plan.Planning;
import dev.ordinal.experiment.plan.SchedulerCache;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Fills a cluster with the shipped planner, without a store. All schedulers plan a batch on the
 * same state, and then commit in turn. A task whose places are all gone is planned again.
 */
final class PackingRun {
  /** The instances that a launch names. */
  private static final int PLACES = 3;

  private final Rules rules;
  private final RandomGenerator chance;
  private final List<Placed> placed = new ArrayList<>();
  private Fleet stored;
  private long refused;

  /** A task on an instance, which is as the scheduler saw it before. */
  record Placed(PendingTask task, Need need, Instance instance) {
    List<String> gpuIds() {
      return instance.free().gpusFor(need.gpu());
    }
  }

  PackingRun(NodePool nodes, Rules rules, RandomGenerator chance) {
    this.stored = Planning.emptyFleet(nodes);
    this.rules = rules;
    this.chance = chance;
  }

  /** The planner learns only from the tasks that it has placed: it does not see the queue. */
  void place(List<PendingTask> tasks, int schedulers, int batch) {
    Deque<PendingTask> queue = new ArrayDeque<>(tasks);
    List<SchedulerCache> caches = Stream.generate(SchedulerCache::new).limit(schedulers).toList();
    while (!queue.isEmpty()) {
      List<List<Placed>> launches = new ArrayList<>();
      for (SchedulerCache cache : caches) {
        Planner planner = new Planner(stored.caching(cache), chance);
        for (int planned = 0; planned < batch && !queue.isEmpty(); planned++) {
          launches.add(plan(planner, queue.remove(), schedulers == 1 ? 1 : PLACES));
        }
      }
      List<PendingTask> again = new ArrayList<>();
      for (List<Placed> places : launches) {
        if (!places.isEmpty() && places.stream().noneMatch(this::commit)) {
          again.add(places.getFirst().task());
        }
      }
      refused += again.size();
      again.reversed().forEach(queue::addFirst);
    }
  }

  private List<Placed> plan(Planner planner, PendingTask task, int placesMax) {
    Need need = Planning.need(task.request());
    return Planning.place(planner, need, rules, placesMax).stream()
        .map(instance -> new Placed(task, need, instance))
        .toList();
  }

  /**
   * As in the store, no amount may fall below 0, and a GPU must be as unused as was planned. A task
   * without GPUs skips an instance with free GPUs on which a rival has taken CPU.
   */
  private boolean commit(Placed place) {
    Instance before = stored.instance(place.instance().id()).orElseThrow();
    Instance after = before.with(place.need(), rules.group(), place.gpuIds());
    Free planned = place.instance().free();
    Free left = after.free();
    boolean isAccepted =
        left.cpu() >= 0
            && (place.need().gpus() > 0
                || planned.gpuMilli() == 0
                || before.free().cpu() >= planned.cpu())
            && left.memory() >= 0
            && left.devices().stream().allMatch(gpu -> gpu.freeMilli() >= 0)
            && place.gpuIds().stream()
                .allMatch(id -> isUnused(before, id) == isUnused(place.instance(), id));
    if (isAccepted) {
      stored = stored.with(after);
      placed.add(place);
    }
    return isAccepted;
  }

  private static boolean isUnused(Instance instance, String gpu) {
    return instance.free().devices().contains(new Gpu(gpu, Gpu.WHOLE));
  }

  List<Placed> placed() {
    return placed;
  }

  long refused() {
    return refused;
  }
}
