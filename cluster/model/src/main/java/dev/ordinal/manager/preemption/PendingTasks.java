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
public record PendingTasks(
    String owner,
    Entitlement entitlement,
    Need need,
    Rules rules,
    int count,
    boolean together,
    ImmutableMultiset<String> instances,
    PreemptionOptions options) {
  /** How many tasks must get room for any to start. */
  int least() {
    return together ? count : 1;
  }

  Resources amount(int tasks) {
    return Resources.of(need).times(tasks);
  }

  PendingTasks withCount(int other) {
    return new PendingTasks(owner, entitlement, need, rules, other, together, instances, options);
  }

  /** The same without its names, which do not change a search unless the rules look at tasks. */
  PendingTasks anonymous() {
    Rules common = rules.lookAtTasks() ? rules : new Rules("", rules.queries(), false, List.of());
    return new PendingTasks("", entitlement, need, common, least(), together, instances, options);
  }

  /** Whether the room of this task will soon be free for the claim. */
  boolean reliesOn(Allocation task, Moment now) {
    return task.isStopping()
        && !task.isOverdue(now)
        && task.stopMillis() <= options.stopMillisMax()
        && (!task.isLongRunning() || task.group().equals(owner));
  }

  /** Whether the claim may wait for the end of this occupant. */
  boolean mayWaitFor(Allocation allocation, Moment now) {
    return !allocation.isLongRunning()
        && !allocation.isOverdue(now)
        && !allocation.group().equals(owner);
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
