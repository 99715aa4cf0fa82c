package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.model.TaskTimes;
import dev.ordinal.manager.protocol.AgentPaths;
import dev.ordinal.manager.protocol.ReportBatch;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reports of agents. An agent repeats a report for up to a day until it is acknowledged, and holds
 * back later ones. So every report is acknowledged, whatever it says.
 */
record ReportCalls(ApiContext site) {
  record OfContainer(
      @Nullable String containerName,
      @Nullable String status,
      @Nullable Integer exitCode,
      @Nullable String reason,
      @Nullable List<Container.NetworkBinding> networkBindings,
      @JsonUnwrapped Container.Observed runtime) {
    private TaskReport.OfContainer report() {
      return new TaskReport.OfContainer(
          String.valueOf(containerName),
          known(status),
          exitCode,
          reason,
          ApiRequest.orEmpty(networkBindings),
          runtime);
    }
  }

  record OfTask(
      @Nullable String cluster,
      @Nullable String task,
      @Nullable String status,
      @Nullable String reason,
      @Nullable List<OfContainer> containers,
      @JsonUnwrapped TaskTimes times,
      @Nullable TaskTotals ordinalUsed) {
    private ReportBatch.Entry entry() {
      return new ReportBatch.Entry(ApiRequest.given(task, "task"), report(), ordinalUsed);
    }

    private TaskReport report() {
      return new TaskReport(
          known(status),
          reason,
          ApiRequest.orEmpty(containers).stream().map(OfContainer::report).toList(),
          times);
    }
  }

  record Acknowledgment(String acknowledgment) {}

  Acknowledgment submitTask(OfTask asked, ApiRequest request) {
    return submit(request.rights(), asked.cluster(), asked.entry());
  }

  /** A {@link ReportBatch}. */
  record OfTasks(@Nullable String cluster, @Nullable List<OfTask> reports) {}

  ReportBatch.Answer submitTasks(OfTasks asked, ApiRequest request) {
    List<OfTask> reports = ApiRequest.orEmpty(asked.reports());
    if (reports.size() > ReportBatch.REPORTS_MAX) {
      throw EcsException.invalid(
          "A call has at most %d reports, not %d.", ReportBatch.REPORTS_MAX, reports.size());
    }
    Map<String, List<ReportBatch.Entry>> byTask = new LinkedHashMap<>();
    for (OfTask each : reports) {
      byTask
          .computeIfAbsent(ApiRequest.given(each.task(), "task"), _ -> new ArrayList<>())
          .add(each.entry());
    }
    return new ReportBatch.Answer(
        new AgentReports(site).submitAll(request.rights(), asked.cluster(), byTask));
  }

  record OfOneContainer(
      @Nullable String cluster, @Nullable String task, @JsonUnwrapped OfContainer container) {}

  Acknowledgment submitContainer(OfOneContainer asked, ApiRequest request) {
    return submit(
        request.rights(),
        asked.cluster(),
        new ReportBatch.Entry(
            ApiRequest.given(asked.task(), "task"),
            new TaskReport(null, null, List.of(asked.container().report())),
            null));
  }

  record Discover(@Nullable String cluster, @Nullable String containerInstance) {}

  record Endpoints(String endpoint, String telemetryEndpoint) {}

  /** Returns this manager's own address, as every manager can serve every agent. */
  Endpoints discoverPollEndpoint(Discover asked, ApiRequest request) {
    Catalog _ = site.store().current(); // Without a store, the error sends the agent onwards.
    String manager = request.manager();
    return new Endpoints(manager + AgentPaths.COMMUNICATION, manager + AgentPaths.TELEMETRY);
  }

  private Acknowledgment submit(Rights rights, @Nullable String cluster, ReportBatch.Entry report) {
    new AgentReports(site).submit(rights, cluster, report);
    return new Acknowledgment("ACCEPT");
  }

  /** Agents know more statuses; all others count as pending. */
  private static TaskStatus known(@Nullable String status) {
    return switch (String.valueOf(status)) {
      case "RUNNING" -> TaskStatus.RUNNING;
      case "STOPPED" -> TaskStatus.STOPPED;
      default -> TaskStatus.PENDING;
    };
  }
}
