package dev.ordinal.manager.api;

import com.google.common.collect.Maps;
import dev.ordinal.common.Host;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.TaskUpdates;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ReportBatch;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Stores what agents report, by the API or on their websockets. */
public record AgentReports(ApiContext site) {
  /** The type of the message by which Amazon's agent reports the health of containers. */
  public static final String HEALTH = "PublishHealthRequest";

  private record HealthFrame(@Nullable String type, @Nullable HealthMessage message) {}

  private record HealthMessage(@Nullable Metadata metadata, @Nullable List<TaskHealth> tasks) {}

  private record Metadata(@Nullable String cluster) {}

  private record TaskHealth(@Nullable String taskArn, @Nullable List<ContainerHealth> containers) {}

  private record ContainerHealth(
      @Nullable String containerName, @Nullable HealthStatus healthStatus) {
    /** A status never goes back, so {@code PENDING} leaves it as it is. */
    private TaskReport.OfContainer report() {
      return new TaskReport.OfContainer(
          String.valueOf(containerName),
          TaskStatus.PENDING,
          null,
          null,
          List.of(),
          Container.Observed.of(Objects.requireNonNullElse(healthStatus, HealthStatus.UNKNOWN)));
    }
  }

  /** Applies a report. One about an unknown task, or a task of another agent, changes nothing. */
  void submit(Rights rights, @Nullable String cluster, ReportBatch.Entry report) {
    String task = report.task();
    String name = Cluster.nameIn(cluster);
    requireInstance(rights, name);
    if (Realm.mayBeIn(name, Realm.Kind.TASK, task)) {
      site.store().taskUpdates().applyChange(name, id(task), change(rights, name, List.of(report)));
    }
  }

  /** Applies the reports of many tasks, which share commits. Returns the tasks that have failed. */
  List<String> submitAll(
      Rights rights, @Nullable String cluster, Map<String, List<ReportBatch.Entry>> byTask) {
    String name = Cluster.nameIn(cluster);
    requireInstance(rights, name);
    Host host = site.store().host();
    Map<String, List<ReportBatch.Entry>> byId = new LinkedHashMap<>();
    Maps.filterKeys(byTask, task -> Realm.mayBeIn(name, Realm.Kind.TASK, task))
        .forEach((task, reports) ->
            byId.computeIfAbsent(id(task), _ -> new ArrayList<>()).addAll(reports));
    Map<String, CompletableFuture<Void>> stored =
        site.store()
            .taskUpdates()
            .applyAll(name, Maps.transformValues(byId, reports -> change(rights, name, reports)));
    stored.values().removeIf(done -> host.join(done.handle((_, failure) -> failure == null)));
    return byTask.keySet().stream().filter(task -> stored.containsKey(id(task))).toList();
  }

  private static String id(String task) {
    return Realm.name(Realm.Kind.TASK, task);
  }

  private void requireInstance(Rights rights, String name) {
    if (rights.isBoundIn(name)
        && AgentKeys.instanceOf(site.store().latest(), name, rights.identity()).isEmpty()
        && AgentKeys.instanceOf(site.store().current(), name, rights.identity()).isEmpty()) {
      throw AgentKeys.notBound(rights);
    }
  }

  private TaskUpdates.Change change(
      Rights rights, String cluster, List<ReportBatch.Entry> entries) {
    List<TaskReport> reports = entries.stream().map(ReportBatch.Entry::report).toList();
    return new TaskUpdates.Change(
        (known, seen) ->
            AgentKeys.serves(rights, seen, cluster, known.instanceId())
                ? afterAll(known, reports, seen)
                : known.progress(),
        Objects.requireNonNullElse(entries.getLast().ordinalUsed(), TaskTotals.UNKNOWN));
  }

  private Task.Progress afterAll(Task before, List<TaskReport> reports, Catalog catalog) {
    Task task = before;
    for (TaskReport report : reports) {
      task = task.with(after(task, report, catalog));
    }
    return task.progress();
  }

  private Task.Progress after(Task task, TaskReport report, Catalog catalog) {
    // A task must be able to stop even if a faulty program has damaged its definition.
    return Charges.definition(catalog, task)
        .map(found -> new ReportReading(found).after(task, report, site.now()))
        .orElseGet(() -> task.progress().after(report, site.now()));
  }

  /**
   * Applies a message of the type {@link #HEALTH}. The agent repeats it every few seconds, so only
   * changes reach the store.
   */
  public void health(Rights rights, String frame) {
    HealthMessage message = ApiRequest.JSON.read(frame, HealthFrame.class).message();
    if (message == null || message.metadata() == null) {
      return;
    }
    String cluster = Cluster.nameIn(message.metadata().cluster());
    Catalog seen = site.store().latest();
    for (TaskHealth each : ApiRequest.orEmpty(message.tasks())) {
      String arn = String.valueOf(each.taskArn());
      TaskReport report =
          new TaskReport(
              null,
              null,
              ApiRequest.orEmpty(each.containers()).stream().map(ContainerHealth::report).toList());
      seen.task(cluster, Realm.name(Realm.Kind.TASK, arn))
          .map(Versioned::value)
          .filter(task -> !after(task, report, seen).equals(task.progress()))
          .ifPresent(_ -> submit(rights, cluster, new ReportBatch.Entry(arn, report, null)));
    }
  }

  /** Records the versions that Amazon's agent names when it connects, and not when it registers. */
  public void versions(String cluster, String instance, ContainerInstance.VersionInfo versions) {
    String name = Cluster.nameIn(cluster);
    String id = InstanceCalls.id(name, instance);
    site.store()
        .update(draft ->
            draft
                .registered(name, id)
                .filter(present -> !versions.equals(present.versionInfo()))
                .ifPresent(present -> draft.put(name, id, present.with(versions))));
  }
}
