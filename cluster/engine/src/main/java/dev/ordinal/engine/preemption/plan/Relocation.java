package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out which victims can start again at once in other capacity. Their share does not lose
 * them.
 */
final class Relocation {

  /** A victim tries this many instances, besides those that the preemption changes. */
  private static final int INSTANCES_MAX = 100;

  /** After this many placements that leave a victim without capacity, a search moves none. */
  private static final int FAILURES_MAX = 100;

  private final SearchSpace space;
  private final Map<String, Optional<ClusterSnapshot.Restart>> restarts = new HashMap<>();

  /** Holds the instances that have capacity already, by the group of the victim. */
  private final Map<String, List<String>> vacancies = new HashMap<>();

  private int failures;

  Relocation(SearchSpace space) {
    this.space = space;
  }

  boolean canMove(Victim victim) {
    return failures < FAILURES_MAX && restart(victim).isPresent();
  }

  private Optional<ClusterSnapshot.Restart> restart(Victim victim) {
    return victim.first().isTask()
        ? restarts.computeIfAbsent(victim.id(), _ -> space.snapshot().restart(victim.first()))
        : Optional.empty();
  }

  /** Places the victims, those with the most of a resource first. Returns those that do not fit. */
  List<Victim> withoutRoom(List<Victim> victims, Resources.Kind resource, Selection chosen) {
    List<Victim> largestFirst = new ArrayList<>(victims);
    largestFirst.sort(Comparator.comparingLong(each -> -each.amount().get(resource)));
    Map<String, Instance> rooms = new HashMap<>();
    List<Victim> lost = new ArrayList<>();
    for (Victim victim : largestFirst) {
      if (restart(victim).filter(next -> place(next, chosen, rooms)).isEmpty()) {
        lost.add(victim);
      }
    }
    failures += lost.isEmpty() ? 0 : 1;
    return lost;
  }

  /** Counts how many of these tasks have capacity after a preemption. */
  long placeable(List<ClusterSnapshot.Restart> tasks, Selection chosen) {
    Map<String, Instance> rooms = new HashMap<>();
    return tasks.stream().filter(next -> place(next, chosen, rooms)).count();
  }

  private boolean place(
      ClusterSnapshot.Restart next, Selection chosen, Map<String, Instance> rooms) {
    String group = next.rules().group();
    Optional<Instance> place =
        Stream.concat(
                chosen.instances(), vacancies.computeIfAbsent(group, _ -> vacant(next)).stream())
            .flatMap(id -> space.snapshot().instance(id).stream())
            .map(host -> rooms.computeIfAbsent(host.id(), id -> after(id, chosen)))
            .filter(next::fits)
            .findFirst();
    place.ifPresent(found -> rooms.put(found.id(), found.with(next.need(), group)));
    return place.isPresent();
  }

  private List<String> vacant(ClusterSnapshot.Restart next) {
    return space.snapshot().instances().stream()
        .filter(host -> next.fits(host.instance()))
        .limit(INSTANCES_MAX)
        .map(InstanceAllocations::id)
        .toList();
  }

  private Instance after(String id, Selection chosen) {
    Instance instance = space.left(id, chosen);
    for (int task = 0; task < chosen.slotsOn(id); task++) {
      instance = instance.with(space.pending().need(), space.pending().rules().group());
    }
    return instance;
  }
}
