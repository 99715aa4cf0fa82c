package dev.ordinal.engine.quota;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Gpus;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.model.TaskTimes;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Need;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the new tasks of one instance before its agent gets them. A faulty scheduler may have
 * charged too little, or nothing to a share. An object serves one payload.
 */
public final class ChargeCheck {
  private static final String ADVICE = "; correct or upgrade the scheduler that started it";

  private final ClusterStore store;
  private final Catalog seen;
  private final AllocatedResources taken;

  /** This is true once the instance's counters are known to include all its tasks. */
  private boolean isCovered;

  public ChargeCheck(ClusterStore store, Catalog seen, AllocatedResources taken) {
    this.taken = taken;
    this.store = store;
    this.seen = seen;
  }

  /**
   * Returns why a pending task must not start, or nothing if it may. It adds a charge that a
   * counter lacks, if the charge fits.
   *
   * @param definition with the task's overrides
   * @throws EcsException if the store does not answer
   */
  public Optional<String> objection(Task task, TaskDefinition definition) {
    return shortfall(task, Needs.of(definition))
        .or(() -> overbooking(task))
        .or(() -> refusal(task).map(WaitWords::line));
  }

  private Optional<String> shortfall(Task task, Need need) {
    Resources needed = Resources.of(need);
    Resources charged = Charges.size(seen, task).plus(new Resources(0, 0, gpuMilli(task)));
    for (Resources.Kind kind : Resources.Kind.values()) {
      if (charged.get(kind) < needed.get(kind)) {
        return Optional.of(
            "the task needs %s and was charged %s%s"
                .formatted(
                    kind.withUnit(needed.get(kind)), kind.number(charged.get(kind)), ADVICE));
      }
    }
    return need.ports().stream()
        .filter(port ->
            seen.view()
                .get(Keys.port(task.clusterName(), task.instanceId(), port))
                .filter(row -> Charges.isOwner(task, row))
                .isEmpty())
        .findFirst()
        .map(port ->
            "the task needs port %d and was placed without it%s".formatted(port.number(), ADVICE));
  }

  /** Returns the thousandths that the rows of the task's GPUs hold for it. */
  private long gpuMilli(Task task) {
    long milli = 0;
    for (String gpu : task.gpuIds()) {
      Row row = seen.view().get(Keys.gpu(task.clusterName(), task.instanceId(), gpu)).orElse(null);
      if (row != null && (row.content() instanceof Counter || Charges.isOwner(task, row))) {
        milli += Math.min(Charges.taken(seen, task).gpu().milli(), Gpu.WHOLE - Gpus.freeMilli(row));
      }
    }
    return milli;
  }

  private Optional<String> overbooking(Task task) {
    String cluster = task.clusterName();
    String instance = task.instanceId();
    List<Key> wrong = isCovered ? List.of() : tooHigh(cluster, instance);
    isCovered = wrong.isEmpty();
    if (isCovered) {
      return Optional.empty();
    }
    new CounterRepair(store, cluster).repairRoom(instance, wrong);
    Catalog now = store.latest();
    List<Task> staying =
        now.tasksOn(cluster, instance).stream()
            .map(Versioned::value)
            .filter(other ->
                !other.progress().isStopped()
                    && other.progress().stopCode() != Task.StopCode.TASK_FAILED_TO_START)
            .toList();
    return Charges.total(now, staying)
            .fitsIn(Resources.of(now.instance(cluster, instance).orElseThrow()))
        ? Optional.empty()
        : Optional.of("its instance has no room for it; the counters there were too high");
  }

  /** Returns the counters that offer more capacity than the instance has. */
  private List<Key> tooHigh(String cluster, String instance) {
    Resources free =
        Resources.of(seen.instance(cluster, instance).orElseThrow())
            .minus(taken.on(seen, cluster, instance));
    Key cpu = Keys.freeCpu(cluster, instance);
    return Stream.of(cpu, Keys.freeMemory(cluster, instance))
        .filter(key -> !isAtMost(key, key.equals(cpu) ? free.cpu() : free.memory()))
        .toList();
  }

  private boolean isAtMost(Key key, long free) {
    return seen.view()
        .get(key)
        .filter(row ->
            row.content() instanceof Counter counter
                && counter.low() == 0
                && counter.value() <= free)
        .isPresent();
  }

  /** Applies pauses and ceilings to the launches of releases that do not know them. */
  private Optional<WaitReason> refusal(Task task) {
    String scheduler = task.entitlement().scheduler();
    if (Sharing.policy(seen, task.clusterName()).isPaused(scheduler) && isNewerThanPolicy(task)) {
      return Optional.of(new WaitReason.Paused(scheduler));
    }
    return Charges.isUncharged(seen, task)
        ? new LateCharges(store, task.clusterName()).chargeWithinCeiling(task)
        : Optional.empty();
  }

  /** The version of a task is that of its launch until its agent reports something. */
  private boolean isNewerThanPolicy(Task task) {
    String cluster = task.clusterName();
    long policy = seen.view().get(Keys.SHARING.key(cluster)).orElseThrow().modifiedAt().value();
    return task.progress().times().equals(TaskTimes.NONE)
        && task.progress().containers().stream()
            .allMatch(each -> each.lastStatus() == TaskStatus.PENDING && each.reason() == null)
        && seen.task(cluster, task.id()).orElseThrow().version() > policy;
  }
}
