package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;

/** A container instance as the API returns it. */
record DescribedInstance(
    @JsonUnwrapped ContainerInstance instance,
    long version,
    boolean agentConnected,
    List<Resource> remainingResources,
    int runningTasksCount,
    int pendingTasksCount) {
  static DescribedInstance of(InstanceState state) {
    return new DescribedInstance(
        state.instance(),
        state.version(),
        state.agentConnected(),
        state.remainingResources(),
        state.count(TaskStatus.RUNNING),
        state.count(TaskStatus.PENDING));
  }
}
