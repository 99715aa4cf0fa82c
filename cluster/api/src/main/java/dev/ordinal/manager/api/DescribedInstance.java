package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Attachment;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A container instance as the API returns it. */
record DescribedInstance(
    @JsonUnwrapped ContainerInstance instance,
    long version,
    boolean agentConnected,
    List<Resource> remainingResources,
    int runningTasksCount,
    int pendingTasksCount,
    List<Attachment> attachments,
    List<Tag> tags,
    @Nullable Health healthStatus) {
  /** An instance whose agent is connected counts as healthy; agents report nothing more. */
  record Health(String overallStatus, List<String> details) {}

  static DescribedInstance of(InstanceState state) {
    return of(state, List.of(), null);
  }

  /** With the parts that {@code include} names. */
  static DescribedInstance of(InstanceState state, Catalog catalog, List<String> include) {
    return of(
        state,
        include.contains("TAGS")
            ? catalog.tags(ResourceName.ofInstance(state.cluster(), state.id()))
            : List.of(),
        include.contains("CONTAINER_INSTANCE_HEALTH")
            ? new Health(state.agentConnected() ? "OK" : "INSUFFICIENT_DATA", List.of())
            : null);
  }

  private static DescribedInstance of(
      InstanceState state, List<Tag> tags, @Nullable Health health) {
    return new DescribedInstance(
        state.instance(),
        state.version(),
        state.agentConnected(),
        state.remainingResources(),
        state.count(TaskStatus.RUNNING),
        state.count(TaskStatus.PENDING),
        List.of(),
        tags,
        health);
  }
}
