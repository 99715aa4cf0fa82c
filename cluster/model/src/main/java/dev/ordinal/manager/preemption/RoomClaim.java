package dev.ordinal.manager.preemption;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.List;

/**
 * Equal tasks that have no room.
 *
 * @param owner as in {@link Reservation}
 * @param together whether room for fewer than {@code count} is useless
 * @param instances the instance of each task; empty: any will do
 */
public record RoomClaim(
    String owner,
    Entitlement entitlement,
    Need need,
    Rules rules,
    int count,
    boolean together,
    ImmutableMultiset<String> instances,
    Means means) {
  /** How many tasks must get room for any to start. */
  int least() {
    return together ? count : 1;
  }

  Resources amount(int tasks) {
    return Resources.of(need).times(tasks);
  }

  RoomClaim withCount(int other) {
    return new RoomClaim(owner, entitlement, need, rules, other, together, instances, means);
  }

  /** The same without its names, which do not change a search unless the rules look at tasks. */
  RoomClaim anonymous() {
    Rules common = rules.lookAtTasks() ? rules : new Rules("", rules.queries(), false, List.of());
    return new RoomClaim("", entitlement, need, common, least(), together, instances, means);
  }

  /** Whether the room of this task will soon be free for the claim. */
  boolean countsOn(Occupant task, Moment now) {
    return task.isStopping()
        && !task.isOverdue(now)
        && task.stopMillis() <= means.stopMillisMax()
        && (!task.isLasting() || task.group().equals(owner));
  }

  /** Whether the claim may wait for the end of this occupant. */
  boolean awaits(Occupant occupant, Moment now) {
    return !occupant.isLasting() && !occupant.isOverdue(now) && !occupant.group().equals(owner);
  }

  boolean fits(Instance instance) {
    return Planner.obstacle(instance, need, rules) == null;
  }

  /** Places up to {@code most} tasks on an instance. */
  List<Slot> slotsOn(Instance instance, int most) {
    List<Slot> slots = new ArrayList<>();
    for (Instance left = instance;
        slots.size() < most && fits(left);
        left = left.with(need, rules.group())) {
      slots.add(Slot.of(instance.id(), need, left.free().gpusFor(need.gpu())));
    }
    return slots;
  }
}
