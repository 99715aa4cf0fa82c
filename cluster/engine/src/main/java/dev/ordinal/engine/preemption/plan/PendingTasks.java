package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes equal tasks that fit nowhere.
 *
 * @param owner as in {@link Reservation}
 * @param together whether capacity for fewer than {@code count} is useless
 * @param instances the instance of each task; empty: any will do
 * @param holdMillis for how long a task keeps its capacity at most, or {@link Overruns#NEVER}
 */
public record PendingTasks(
    String owner,
    Entitlement entitlement,
    Need need,
    Rules rules,
    int count,
    boolean together,
    ImmutableMultiset<String> instances,
    PreemptionOptions options,
    History history,
    long holdMillis) {

  /** Says what has become of the earlier tasks of the work. */
  public enum History {
    NONE,
    PREEMPTED,
    FAILING
  }

  boolean wasPreempted() {
    return history == History.PREEMPTED;
  }

  /** Returns how many of the tasks must fit before any can start. */
  int least() {
    return together ? count : 1;
  }

  Resources amount(int tasks) {
    return Resources.of(need).times(tasks);
  }

  PendingTasks withCount(int other) {
    return new PendingTasks(
        owner, entitlement, need, rules, other, together, instances, options, history, holdMillis);
  }

  PendingTasks on(List<String> places) {
    return new PendingTasks(
        owner,
        entitlement,
        need,
        rules,
        count,
        together,
        ImmutableMultiset.copyOf(places),
        options,
        history,
        holdMillis);
  }

  /**
   * Returns these tasks without their owner, so that equal requests share a failed search. The
   * group stays if the rules look at tasks.
   */
  PendingTasks anonymous() {
    Rules common =
        rules.lookAtTasks()
            ? rules
            : new Rules("", rules.queries(), false, List.of(), rules.sameAttribute());
    return new PendingTasks(
        "",
        entitlement,
        need,
        common,
        least(),
        together,
        instances,
        options,
        history,
        Overruns.NEVER);
  }

  /** Returns whether this task is stopping, and its resources will be free in time. */
  boolean reliesOn(Allocation task, Moment now) {
    return task.isStopping()
        && !task.isOverdue(now)
        && task.stopMillis() <= options.stopMillisMax()
        && (!task.isLongRunning() || task.group().equals(owner));
  }

  /** Returns whether the tasks may wait for this allocation to end. */
  boolean mayWaitFor(Allocation allocation, Moment now) {
    return !allocation.isLongRunning()
        && !allocation.isOverdue(now)
        && !allocation.group().equals(owner);
  }

  boolean fits(Instance instance) {
    return Planner.obstacle(instance, need, rules) == null;
  }

  /** Returns whether too little of a resource is free for this many of the tasks. */
  boolean lacks(Resources.Kind kind, Free free, int tasks) {
    return switch (kind) {
      case CPU -> free.cpu() < tasks * need.cpu();
      case MEMORY -> free.memory() < tasks * need.memory();
      case GPU ->
          need.gpus() > 0
              && free.devices().stream()
                      .mapToInt(each -> each.freeMilli() / need.gpu().milli())
                      .sum()
                  < tasks * need.gpus();
    };
  }

  /** All tasks must be in one domain. An instance that lacks their attribute is in none. */
  Optional<String> domainOf(Instance instance) {
    String name = rules.sameAttribute();
    return name == null ? Optional.of("") : Optional.ofNullable(instance.attribute(name));
  }

  /** Groups instances by their domain, and keeps their order. */
  <T> Collection<List<T>> domains(List<T> hosts, Function<T, Instance> instance) {
    Map<String, List<T>> domains = new LinkedHashMap<>();
    for (T host : hosts) {
      domainOf(instance.apply(host))
          .ifPresent(value -> domains.computeIfAbsent(value, _ -> new ArrayList<>()).add(host));
    }
    return domains.values();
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
