package dev.ordinal.manager.scaler;

import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCloud;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.TreeMap;

/** A cluster without instances, whose machines take two tasks of the definition {@code half}. */
final class ScaledCluster {
  static final MachinePool.Size SIZE = new MachinePool.Size(1_024, 1_024, 0, true, new TreeMap<>());

  final SimulatedCluster cluster;
  final SimulatedCloud cloud;
  final SimulatedEcs ecs;

  /** The tasks of jobs take three minutes. */
  ScaledCluster(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.cloud = new SimulatedCloud(cluster);
    this.ecs = new SimulatedEcs(cluster);
    cluster.define("half", 512, 100);
    cluster.taskBehavior(task ->
        task.group().startsWith("job:")
            ? TaskBehavior.exitsAfter(Duration.ofMinutes(3))
            : TaskBehavior.endless());
  }

  void addPool(String provider, int max) {
    cloud.add(SimulatedCloud.pool(provider, 0, max, SIZE), "");
  }

  void submit(String job, int tasks) {
    cluster.jobs().submit(job, JobSpec.of("half", tasks));
  }

  /** A job without retries succeeds only if it has lost no task. */
  void awaitSuccess(String job) {
    cloud.advanceUntil(() -> cluster.jobs().progress(job).status() == JobProgress.Status.SUCCEEDED);
  }

  void awaitMachines(int count) {
    cloud.advanceUntil(() -> cloud.machines().size() == count);
  }

  void advanceMinutes(int minutes) {
    cloud.advance(Duration.ofMinutes(minutes));
  }

  String why(String name) {
    return String.join(
        "\n",
        new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()))
            .diagnose("default", name)
            .sentences());
  }
}
