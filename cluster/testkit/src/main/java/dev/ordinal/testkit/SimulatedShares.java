package dev.ordinal.testkit;

import dev.ordinal.engine.work.Seconds;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The quotas, the preemption and the paused schedulers of a {@link SimulatedCluster}. */
public final class SimulatedShares {
  private final SimulatedCluster cluster;
  private final SharingControl control;

  SimulatedShares(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.control = new SharingControl(cluster.store(), cluster.name());
  }

  /**
   * Sets the quota of a share. It stops no task, but the running ones count towards it.
   *
   * @param guarantee what the share can take back from others while preemption is on
   * @param ceiling no launch takes the share's usage above this
   * @throws IllegalArgumentException if the name is not valid, or a guarantee is negative or above
   *     its ceiling
   */
  public void setQuota(String share, Amounts guarantee, Amounts ceiling) {
    control.setQuota(
        Entitlement.checkedName(share), new Quota(guarantee.resources(), ceiling.resources()));
  }

  /** Removes the quota of a share, if it has one. */
  public void removeQuota(String share) {
    control.removeQuota(share);
  }

  /** Sets whether tasks are preempted for higher ranks and for guarantees. The default is false. */
  public void setPreemption(boolean isOn) {
    control.setPreemption(isOn);
  }

  /** Sets for how long after its launch a task is safe from preemption. The default is zero. */
  public void setMinRunTime(Duration time) {
    control.setMinRunSeconds(Seconds.of(time));
  }

  /**
   * Keeps a scheduler from starting and stopping tasks, and releases its reservations.
   *
   * @param scheduler {@code services}, {@code jobs}, {@code daemons}, {@code run-task} or the name
   *     of your own
   */
  public void pause(String scheduler) {
    control.pause(scheduler);
  }

  /** Ends the pause of a scheduler. */
  public void resume(String scheduler) {
    control.resume(scheduler);
  }

  /** Returns what the tasks of a share use until they have stopped. The share needs no quota. */
  public Amounts usage(String share) {
    Catalog seen = cluster.catalog();
    return Amounts.of(
        TaskIndex.live(seen, cluster.name())
            .filter(task -> task.entitlement().share().equals(share))
            .map(task -> Charges.of(seen, task).amount())
            .reduce(Resources.NONE, Resources::plus));
  }

  /** Returns those of {@link SimulatedCluster#tasks} that were preempted. */
  public List<PreemptedTask> preempted() {
    return cluster.tasks().stream().flatMap(task -> asVictim(task).stream()).toList();
  }

  private static Optional<PreemptedTask> asVictim(Task task) {
    return Preemptor.of(task)
        .map(by -> new PreemptedTask(task, by.group(), by.share(), by.precedence()));
  }
}
