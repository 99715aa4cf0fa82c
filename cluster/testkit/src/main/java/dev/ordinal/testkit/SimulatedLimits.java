package dev.ordinal.testkit;

import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.model.ClusterLimits;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** Sets in a {@link SimulatedCluster} what {@code ordinal cluster limits} sets. */
public final class SimulatedLimits {
  private final SimulatedCluster cluster;

  SimulatedLimits(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Sets for how long the agent of a new task may be cut off before the task ends. By default it
   * never ends for that.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 60
   */
  public void setLostAfter(Duration time) {
    long seconds = SimulatedJobs.wholeSeconds("the time", time, 1);
    change(old ->
        new ClusterLimits(
            seconds, old.alwaysWaits(), old.waitSeconds(), old.waitingMax(), old.tokenSeconds()));
  }

  /**
   * Lets every {@code RunTask} wait for capacity, for at most {@code time}.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public void letRunTaskWait(Duration time) {
    long seconds = SimulatedJobs.wholeSeconds("the wait", time, 1);
    change(old ->
        new ClusterLimits(
            old.lostAfterSeconds(), true, seconds, old.waitingMax(), old.tokenSeconds()));
  }

  private void change(UnaryOperator<ClusterLimits> change) {
    String name = cluster.name();
    cluster
        .store()
        .update(draft -> LimitRows.put(draft, name, change.apply(LimitRows.of(draft, name))));
  }
}
