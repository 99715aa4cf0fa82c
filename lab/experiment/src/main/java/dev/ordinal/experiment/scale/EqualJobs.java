package dev.ordinal.experiment.scale;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.ResourceRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Equal jobs for equal instances, as in HashiCorp's Two Million Container Challenge. A task needs
 * 50 thousandths of a core and 30 MiB; its 10 MB of disk are left out, as nodes have no disks here.
 * The instances always have capacity for 10 % more tasks.
 *
 * @param tasks of each job
 */
record EqualJobs(int jobs, int tasks, int instances) {
  private static final ResourceRequest REQUEST = new ResourceRequest(50, 30, 0, 0, List.of());

  long allTasks() {
    return (long) jobs * tasks;
  }

  /** The number of tasks that fit on an instance. */
  long room() {
    return Math.ceilDiv(allTasks() * 11, instances * 10L);
  }

  NodePool cluster() {
    NodeShape shape =
        new NodeShape(room() * REQUEST.cpuMilli(), room() * REQUEST.memoryMib(), 0, "");
    return NodePool.of("i%05d", Collections.nCopies(instances, shape));
  }

  /** The tasks of every {@code schedulers}-th job from {@code index} on, job by job. */
  List<PendingTask> share(int index, int schedulers) {
    List<PendingTask> share = new ArrayList<>();
    for (int job = index; job < jobs; job += schedulers) {
      for (int task = 0; task < tasks; task++) {
        share.add(new PendingTask(job + "/" + task, REQUEST));
      }
    }
    return share;
  }
}
