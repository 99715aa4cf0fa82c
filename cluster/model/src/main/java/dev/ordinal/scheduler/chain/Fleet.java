package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The instances of a cluster at one moment, indexed for planning. It is immutable. A change takes
 * logarithmic time, and the new fleet shares the rest with the old one.
 */
@Internal
public final class Fleet {
  static final IndexedSet<Instance> NO_INSTANCES =
      IndexedSet.empty(Comparator.comparing(Instance::id), instance -> instance);

  private final IndexedSet<Instance> instances;

  /** The IDs of the instances that have tasks of a group, by group. */
  private final TreePMap<String, TreePSet<String>> hosts;

  private final RankingCache rankings;
  private final Map<Need, Integer> waiting;

  /** The number of instances that have free GPU capacity. */
  private final int withFreeGpus;

  private Fleet(
      IndexedSet<Instance> instances,
      TreePMap<String, TreePSet<String>> hosts,
      RankingCache rankings,
      Map<Need, Integer> waiting,
      int withFreeGpus) {
    this.instances = instances;
    this.hosts = hosts;
    this.rankings = rankings;
    this.waiting = waiting;
    this.withFreeGpus = withFreeGpus;
  }

  /** A fleet of these instances. Of several with one ID, the last counts. */
  public static Fleet of(Collection<Instance> instances) {
    SortedMap<String, Instance> byId = new TreeMap<>();
    instances.forEach(instance -> byId.put(instance.id(), instance));
    SortedMap<String, SortedSet<String>> byGroup = new TreeMap<>();
    byId.forEach((id, instance) ->
        instance
            .taskGroups()
            .forEach(group -> byGroup.computeIfAbsent(group, _ -> new TreeSet<>()).add(id)));
    SortedMap<String, TreePSet<String>> hosts = new TreeMap<>();
    byGroup.forEach((group, ids) -> hosts.put(group, TreePSet.fromSortedSet(ids)));
    return new Fleet(
        NO_INSTANCES.holding(byId.values()),
        TreePMap.fromSortedMap(hosts),
        RankingCache.NONE,
        Collections.emptyMap(),
        byId.values().stream().mapToInt(Fleet::countIfFreeGpus).sum());
  }

  /** The same instances. This fleet and those derived from it keep rankings in {@code cache}. */
  public Fleet caching(RankingCache cache) {
    return new Fleet(instances, hosts, cache, waiting, withFreeGpus);
  }

  /**
   * The same instances, with a queue that {@link Strategy.LeastFragmented} learns from.
   *
   * @param tasks how many wait, by their need; the map is not copied and must not change
   */
  public Fleet expecting(Map<Need, Integer> tasks) {
    return new Fleet(instances, hosts, rankings, tasks, withFreeGpus);
  }

  /** A fleet of these instances, with the same queue. It does not share the cache. */
  Fleet narrowedTo(Collection<Instance> some) {
    return of(some).expecting(waiting);
  }

  Map<Need, Integer> waiting() {
    return waiting;
  }

  boolean hasFreeGpusEverywhere() {
    return withFreeGpus == instances.size();
  }

  private static int countIfFreeGpus(@Nullable Instance instance) {
    return instance != null && instance.free().gpuMilli() > 0 ? 1 : 0;
  }

  RankingCache cache() {
    return rankings;
  }

  IndexedSet<Instance> indexed() {
    return instances;
  }

  /** All instances, by ID. The list is not a copy; {@code get} takes logarithmic time. */
  public List<Instance> instances() {
    return instances;
  }

  public Optional<Instance> instance(String id) {
    return Optional.ofNullable(find(id));
  }

  private @Nullable Instance find(String id) {
    return instances.find(each -> id.compareTo(each.id()));
  }

  /** The instances that have tasks of {@code group} that are to run, by ID. */
  public List<Instance> hosting(String group) {
    return hosts.getOrDefault(group, TreePSet.empty()).stream()
        .map(id -> instance(id).orElseThrow())
        .toList();
  }

  /** Adds {@code instance}, or replaces the one with its ID. */
  public Fleet with(Instance instance) {
    Instance old = find(instance.id());
    Set<String> before = old == null ? Collections.emptySet() : old.groups().keySet();
    return new Fleet(
        instances.with(instance),
        hostsAfter(instance.id(), before, instance.groups().keySet()),
        rankings,
        waiting,
        withFreeGpus - countIfFreeGpus(old) + countIfFreeGpus(instance));
  }

  /** Removes the instance with this ID, if there is one. */
  public Fleet without(String id) {
    Instance old = find(id);
    return old == null
        ? this
        : new Fleet(
            instances.without(old),
            hostsAfter(id, old.groups().keySet(), Collections.emptySet()),
            rankings,
            waiting,
            withFreeGpus - countIfFreeGpus(old));
  }

  private TreePMap<String, TreePSet<String>> hostsAfter(
      String id, Set<String> before, Set<String> after) {
    TreePMap<String, TreePSet<String>> changed = hosts;
    for (String group : before) {
      if (!after.contains(group)) {
        TreePSet<String> left = changed.getOrDefault(group, TreePSet.empty()).minus(id);
        changed = left.isEmpty() ? changed.minus(group) : changed.plus(group, left);
      }
    }
    for (String group : after) {
      if (!before.contains(group)) {
        changed = changed.plus(group, changed.getOrDefault(group, TreePSet.empty()).plus(id));
      }
    }
    return changed;
  }

  /** Reports how {@code other} differs. A changed instance is both removed and added. */
  public void compare(Fleet other, Consumer<Instance> removed, Consumer<Instance> added) {
    instances.compare(other.instances, removed, added);
  }

  /**
   * Ranks the instances. If possible, it updates an earlier ranking for these criteria, or else one
   * that differs only in the group.
   */
  Ranking ranking(Ranking.Criteria criteria) {
    Ranking known = rankings.get(criteria);
    Ranking.Criteria general = criteria.withoutGroup();
    Ranking ranking;
    if (known != null) {
      ranking = known.on(this);
    } else if (general.equals(criteria) || rankings.equals(RankingCache.NONE)) {
      ranking = Ranking.of(this, criteria);
    } else {
      ranking = ranking(general).forGroupOf(criteria);
    }
    rankings.put(criteria, ranking);
    return ranking;
  }
}
