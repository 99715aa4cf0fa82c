package dev.ordinal.experiment.packing;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Packer;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Ranking;
import dev.ordinal.scheduler.chain.RankingCache;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    this.stored = Fleet.of(nodes.nodes().stream().map(PackingRun::instance).toList());
    this.rules = rules;
    this.chance = chance;
  }

  private static Instance instance(Node node) {
    NodeShape shape = node.shape();
    return new Instance(
        node.name(),
        true,
        new Instance.Agent(true, "", "", 0),
        new Free(shape.cpuMilli(), shape.memoryMib(), new TreeSet<>(), shape.gpus()),
        new TreeMap<>(Map.of(Gpu.MODEL, shape.model())),
        new TreeMap<>());
  }

  /** The planner learns only from the tasks that it has placed: it does not see the queue. */
  void place(List<PendingTask> tasks, int schedulers, int batch) {
    Deque<PendingTask> queue = new ArrayDeque<>(tasks);
    List<OwnCache> caches = Stream.generate(OwnCache::new).limit(schedulers).toList();
    while (!queue.isEmpty()) {
      List<List<Placed>> launches = new ArrayList<>();
      for (OwnCache cache : caches) {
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
    ResourceRequest request = task.request();
    GpuNeed gpu = new GpuNeed(request.gpus(), request.gpuMilli(), request.models());
    Need need =
        new Need(request.cpuMilli(), request.memoryMib(), List.of(), List.of(), gpu, List.of());
    Choice choice = planner.choice(rules);
    List<Instance> places = new ArrayList<>();
    Optional<Instance> next = planner.tryPlace(need, rules, choice);
    while (next.isPresent()) {
      places.add(next.get());
      next =
          places.size() < placesMax
              ? planner.choose(need, rules, choice, places)
              : Optional.empty();
    }
    return places.stream().map(instance -> new Placed(task, need, instance)).toList();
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

  /** What one scheduler keeps from one plan to the next. */
  private static final class OwnCache implements RankingCache {
    private final Map<Ranking.Criteria, Ranking> rankings = new HashMap<>();
    private final Packer packer = new Packer();

    @Override
    public @Nullable Ranking get(Ranking.Criteria criteria) {
      return rankings.get(criteria);
    }

    @Override
    public void put(Ranking.Criteria criteria, Ranking ranking) {
      rankings.put(criteria, ranking);
    }

    @Override
    public Packer borrowPacker() {
      return packer;
    }
  }
}
