package dev.ordinal.engine.capacity;

import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.ManagedScaling;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Plans the machine pools of one cluster. */
public final class ScalePlanner {
  /** A pool runs each of its two commands at most this often at a time. */
  static final int COMMANDS_MAX = 50;

  private static final long DAEMON_STOP_SECONDS = 300;
  private static final int OBSTACLES_MAX = 5;
  private static final int OBSTACLE_LENGTH_MAX = 500;

  private final PoolView view;
  private final DemandPacking packing;
  private final Set<String> usable;
  private final Moment now;

  /** By the name of the machine. */
  private final Map<String, MachineStep> steps;

  private ScalePlanner(Advanced pool, DemandPacking packing, Set<String> usable, Moment now) {
    this.view = pool.view;
    this.steps = pool.steps;
    this.packing = packing;
    this.usable = usable;
    this.now = now;
  }

  /** A pool after the steps that do not depend on the demand. */
  private record Advanced(PoolView view, Map<String, MachineStep> steps) {}

  /** Returns a plan for each pool. The first pools are preferred for work that several suit. */
  public static List<PoolPlan> plan(ClusterDemand demand, List<PoolView> pools, Moment now) {
    List<Advanced> advanced = pools.stream().map(pool -> advance(pool, now)).toList();
    DemandPacking packing =
        DemandPacking.of(demand, advanced.stream().map(Advanced::view).toList(), now);
    Set<String> usable =
        demand.instances().stream()
            .filter(each -> each.takesTasks() && each.agent().intake() != Instance.Intake.NONE)
            .map(Instance::id)
            .collect(Collectors.toSet());
    return advanced.stream()
        .map(pool -> new ScalePlanner(pool, packing, usable, now).plan())
        .toList();
  }

  private static Advanced advance(PoolView pool, Moment now) {
    Map<String, MachineStep> steps = new LinkedHashMap<>();
    List<Member> members = new ArrayList<>();
    int deletions = pool.count(each -> each.runs(Member.Action.DELETE));
    for (Member member : pool.members()) {
      MachineStep step = new MachineLife(pool.pool(), member, now).next().orElse(null);
      if (step == null || (step.deletes() && deletions++ >= COMMANDS_MAX)) {
        members.add(member);
      } else {
        steps.put(member.machine().name(), step);
        Optional.ofNullable(step.after()).map(member::with).ifPresent(members::add);
      }
    }
    PoolState state = pool.state().with(trouble(pool.state().trouble(), steps.values(), now));
    return new Advanced(
        new PoolView(state, pool.scaling(), pool.hasLevel(), pool.fresh(), members), steps);
  }

  /** Machines that fail together count once. */
  private static PoolState.@Nullable Trouble trouble(
      PoolState.@Nullable Trouble before, Collection<MachineStep> steps, Moment now) {
    PoolState.Trouble open = steps.stream().anyMatch(MachineStep::isJoin) ? null : before;
    MachineStep failed = steps.stream().filter(MachineStep::isFailure).findFirst().orElse(null);
    if (failed == null || (open != null && open.pausedUntil().millis() > now.millis())) {
      return open;
    }
    int failures = open == null ? 1 : open.failures() + 1;
    return new PoolState.Trouble(
        failures, String.valueOf(failed.words()), MachineLife.retryAfter(failures, now));
  }

  private PoolPlan plan() {
    PoolSupply supply = packing.supply(view.provider());
    PoolState state =
        view.state()
            .with(
                supply.misfits(),
                packing
                    .refusalsBy(view.provider())
                    .limit(OBSTACLES_MAX)
                    .map(each -> Phrases.cut(each, OBSTACLE_LENGTH_MAX))
                    .toList());
    ManagedScaling scaling = view.scaling();
    int needed = view.count(each -> serves(each) && isNeeded(each)) + supply.taken();
    int target = scaling == null ? 0 : Math.max(view.pool().min(), scaling.machinesFor(needed));
    int present = view.count(this::serves);
    if (scaling == null || scaling.isEnabled()) {
      shrink(present + supply.taken() - target);
    }
    int creations =
        scaling == null || view.whyOff().isPresent()
            ? 0
            : allowed(Math.max(supply.taken(), target - present), scaling);
    return new PoolPlan(state, List.copyOf(steps.values()), creations, purpose(supply, present));
  }

  private String purpose(PoolSupply supply, int present) {
    if (supply.taken() > 0) {
      return "for " + Phrases.count(packing.tasksFor(view.provider()), "waiting task");
    }
    return present < view.pool().min() ? "for the minimum of the pool" : "as spare capacity";
  }

  /** Whether a machine takes tasks, or will. */
  private boolean serves(Member member) {
    return member.isIn(PoolMachine.Phase.BOOTING)
        || (member.isIn(PoolMachine.Phase.READY)
            && usable.contains(String.valueOf(member.machine().instance())));
  }

  private boolean isNeeded(Member member) {
    return member.seen().isInUse() || packing.needs(member.machine());
  }

  private int allowed(int wanted, ManagedScaling scaling) {
    if (wanted <= 0 || view.isHeldBack(now)) {
      return 0;
    }
    return IntStream.of(
            view.state().trouble() == null ? Math.max(wanted, scaling.stepMin()) : 1,
            view.headroom(),
            scaling.stepMax() - view.booting(),
            COMMANDS_MAX - view.count(each -> each.runs(Member.Action.CREATE)))
        .map(limit -> Math.max(0, limit))
        .min()
        .orElseThrow();
  }

  /** Times the idle machines, and drains those that are due. This many that serve may go. */
  private void shrink(int surplus) {
    int left = surplus;
    for (Member member : view.members()) {
      PoolMachine machine = member.machine();
      if (!member.isIn(PoolMachine.Phase.READY) || steps.containsKey(machine.name())) {
        continue;
      }
      if (isNeeded(member) != (machine.due() == null)) {
        Moment due = isNeeded(member) ? null : PoolMachine.after(now, view.pool().idleSeconds());
        steps.put(machine.name(), MachineStep.silently(member, machine.dueAt(due)));
      } else if (machine.hasComeDue(now) && (!serves(member) || left-- > 0)) {
        PoolMachine draining =
            machine.entering(
                PoolMachine.Phase.DRAINING, now, PoolMachine.after(now, DAEMON_STOP_SECONDS));
        steps.put(machine.name(), MachineStep.to(member, draining, "is idle, and drains"));
      }
    }
  }
}
