package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.Attachment;
import dev.ordinal.manager.model.CapacityProviderStrategy;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterSettings;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** A cluster as the API returns it. Parts that were not asked for are empty or missing. */
record DescribedCluster(
    @JsonUnwrapped Cluster cluster,
    long registeredContainerInstancesCount,
    long runningTasksCount,
    long pendingTasksCount,
    long activeServicesCount,
    List<Entry> statistics,
    List<Tag> tags,
    List<Entry> settings,
    @Nullable Kept configuration,
    @Nullable Kept serviceConnectDefaults,
    List<String> capacityProviders,
    List<CapacityProviderStrategy> defaultCapacityProviderStrategy,
    @Nullable List<Attachment> attachments) {
  /** What the answer to a change includes. */
  static final List<String> CHANGED = List.of("TAGS", "SETTINGS", "CONFIGURATIONS");

  /** A setting or a statistic. */
  record Entry(@Nullable String name, @Nullable String value) {}

  static DescribedCluster of(Cluster cluster, Catalog catalog, List<String> include) {
    String name = cluster.clusterName();
    ClusterSettings settings = catalog.settings(name);
    Entry insights =
        new Entry(AccountSetting.CONTAINER_INSIGHTS.wireName(), settings.containerInsights());
    return new DescribedCluster(
        cluster,
        catalog.count(name, ClusterCounter.INSTANCES),
        catalog.count(name, ClusterCounter.RUNNING),
        catalog.count(name, ClusterCounter.PENDING) + UnplacedRows.waitingCount(catalog, name),
        catalog.count(name, ClusterCounter.SERVICES),
        include.contains("STATISTICS") ? statistics(name, catalog) : List.of(),
        include.contains("TAGS") ? catalog.tags(ResourceName.ofCluster(name)) : List.of(),
        include.contains("SETTINGS") ? List.of(insights) : List.of(),
        include.contains("CONFIGURATIONS") ? settings.configuration() : null,
        settings.serviceConnectDefaults(),
        settings.capacityProviders(),
        settings.defaultCapacityProviderStrategy(),
        include.contains("ATTACHMENTS") ? List.of() : null);
  }

  /** The numbers of tasks by status and launch type, such as {@code runningEC2TasksCount}. */
  private static List<Entry> statistics(String cluster, Catalog catalog) {
    List<Task> tasks = UnplacedRows.allFrom(catalog, cluster, "").toList();
    List<Entry> all = new ArrayList<>();
    for (TaskStatus status : List.of(TaskStatus.RUNNING, TaskStatus.PENDING)) {
      for (String type : List.of("EC2", "Fargate", "External")) {
        long count =
            tasks.stream()
                .filter(task -> task.progress().lastStatus() == status)
                .filter(task -> task.setup().launchType().equalsIgnoreCase(type))
                .count();
        all.add(
            new Entry(
                status.name().toLowerCase(Locale.ROOT) + type + "TasksCount",
                Long.toString(count)));
      }
    }
    return all;
  }
}
