package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Attachment;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A container instance as the API returns it. */
record DescribedInstance(
    @JsonUnwrapped ContainerInstance instance,
    long version,
    @Nullable String capacityProviderName,
    boolean agentConnected,
    List<Resource> remainingResources,
    int runningTasksCount,
    int pendingTasksCount,
    List<Attachment> attachments,
    List<Tag> tags,
    @Nullable Health healthStatus) {
  record Health(String overallStatus, List<Check> details) {
    private static Health of(InstanceState state) {
      String why = state.instance().impairment();
      if (state.agentConnected()) {
        String gpus =
            state.instance().quarantines().stream()
                .filter(Quarantine::excludesGpu)
                .map(each -> "GPU %s: %s".formatted(each.gpu(), each.reason()))
                .collect(Collectors.joining("; "));
        return gpus.isEmpty()
            ? new Health("OK", List.of())
            : new Health("IMPAIRED", List.of(new Check("ACCELERATED_COMPUTE", "IMPAIRED", gpus)));
      }
      return why == null
          ? new Health("INSUFFICIENT_DATA", List.of())
          : new Health("IMPAIRED", List.of(new Check("CONTAINER_RUNTIME", "IMPAIRED", why)));
    }
  }

  record Check(String type, String status, String statusReason) {}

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
        include.contains("CONTAINER_INSTANCE_HEALTH") ? Health.of(state) : null);
  }

  private static DescribedInstance of(
      InstanceState state, List<Tag> tags, @Nullable Health health) {
    return new DescribedInstance(
        state.instance().described(),
        state.version(),
        CapacityProvider.in(state.instance().attributes()).orElse(null),
        state.agentConnected(),
        state.remainingResources(),
        state.count(TaskStatus.RUNNING),
        state.count(TaskStatus.PENDING),
        List.of(),
        tags,
        health);
  }
}
