package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.share.Resources;
import java.util.List;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * A selection says where pending tasks go, and who leaves for them.
 *
 * @param slots the number of tasks, by instance
 * @param tasks the sum of these numbers
 * @param victims by ID
 * @param stopped the amounts of the victims that are tasks, by share
 */
record Selection(
    TreePMap<String, Integer> slots,
    int tasks,
    TreePMap<String, Victim> victims,
    TreePMap<String, Resources> stopped,
    Cost cost) {

  static final Selection EMPTY =
      new Selection(TreePMap.empty(), 0, TreePMap.empty(), TreePMap.empty(), Cost.NONE);

  int slotsOn(String instance) {
    return slots.getOrDefault(instance, 0);
  }

  /** Adds slots on an instance. A negative number removes some. */
  Selection placing(String instance, int more) {
    int after = slotsOn(instance) + more;
    return new Selection(
        after == 0 ? slots.minus(instance) : slots.plus(instance, after),
        tasks + more,
        victims,
        stopped,
        cost);
  }

  boolean has(Victim victim) {
    return victims.containsKey(victim.id());
  }

  Selection with(Victim victim) {
    return new Selection(
        slots,
        tasks,
        victims.plus(victim.id(), victim),
        counting(victim, 1),
        cost.plus(victim.cost()));
  }

  Selection without(Victim victim) {
    return new Selection(
        slots, tasks, victims.minus(victim.id()), counting(victim, -1), cost.minus(victim.cost()));
  }

  private TreePMap<String, Resources> counting(Victim victim, int sign) {
    return victim.first().isTask()
        ? stopped.plus(victim.share(), stoppedOf(victim.share()).plus(victim.amount().times(sign)))
        : stopped;
  }

  Resources stoppedOf(String share) {
    return stopped.getOrDefault(share, Resources.NONE);
  }

  List<Allocation> leaving() {
    return victims.values().stream().flatMap(each -> each.members().stream()).toList();
  }

  /** Returns the instances that have a slot or a victim. */
  Stream<String> instances() {
    return Stream.concat(
            slots.keySet().stream(), victims.values().stream().flatMap(Victim::instances))
        .distinct();
  }
}
