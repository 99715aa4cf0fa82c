package dev.ordinal.console.cluster.page;

import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.TaskUsage;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks what tasks use now.
 *
 * @param managers empty if the console knows no cluster manager
 */
record LiveUsage(Optional<ManagerChannels> managers) {
  /** Throws unless the viewer may read the tasks, whose IDs have commas between them. */
  TaskUsage.Query query(ClusterRequest request) {
    return new TaskUsage.Query(
        request.readableCluster(),
        Stream.of(request.required("id").split(",", -1)).limit(TaskUsage.TASKS_MAX).toList());
  }

  /** Empty if it cannot be measured. */
  Collection<TaskUsage> measure(TaskUsage.Query query)
      throws ChannelException, InterruptedException {
    return managers.isEmpty() ? List.of() : TaskUsage.ask(managers.get(), query).values();
  }
}
