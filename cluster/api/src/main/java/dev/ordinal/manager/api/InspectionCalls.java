package dev.ordinal.manager.api;

import static dev.ordinal.manager.api.Guard.reads;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UsageRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.InstanceSummary;
import dev.ordinal.manager.inspect.NamedTasks;
import dev.ordinal.manager.inspect.ServiceSummary;
import dev.ordinal.manager.inspect.ShareReport;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.inspect.TaskSummary;
import dev.ordinal.manager.usage.UsageReport;

/** The operations behind {@code ordinal cluster}. ECS does not have them. They only read. */
record InspectionCalls(ApiContext site) {
  void addTo(EcsApi api) {
    api.addOwn(
        NamedTasks.OPERATION,
        NamedTasks.Query.class,
        reads(asked -> TaskSelection.clusterOf(asked.cluster(), asked.name())),
        this::namedTasks);
    api.addOwn(
        Diagnosis.OPERATION,
        NamedTasks.Query.class,
        reads(asked -> TaskSelection.clusterOf(asked.cluster(), asked.name())),
        (asked, request) ->
            inspector(request)
                .diagnose(
                    TaskSelection.clusterOf(asked.cluster(), asked.name()),
                    ApiRequest.given(asked.name(), "name")));
    api.addOwn(
        ServiceSummary.OPERATION,
        ServiceSummary.Query.class,
        reads(ServiceSummary.Query::cluster),
        (asked, request) -> ServiceSummary.list(inspector(request), asked));
    api.addOwn(
        TaskSummary.OPERATION,
        TaskSummary.Query.class,
        reads(asked -> TaskSelection.clusterOf(asked.cluster(), asked.name())),
        (asked, request) -> TaskSummary.list(inspector(request), asked));
    api.addOwn(
        InstanceSummary.OPERATION,
        InstanceSummary.Query.class,
        reads(InstanceSummary.Query::cluster),
        (asked, request) -> InstanceSummary.list(inspector(request), asked));
    api.addOwn(
        UsageReport.OPERATION,
        UsageReport.Query.class,
        reads(UsageReport.Query::cluster),
        this::usage);
    api.addOwn(
        ShareReport.OPERATION,
        ShareReport.Query.class,
        reads(ShareReport.Query::cluster),
        (asked, request) -> {
          Catalog seen = site.read(request);
          String cluster = seen.activeCluster(asked.cluster());
          return Boolean.TRUE.equals(asked.all())
              ? ShareReport.whole(seen, cluster)
              : ShareReport.of(seen, cluster);
        });
  }

  private UsageReport usage(UsageReport.Query asked, ApiRequest request) {
    Catalog seen = site.read(request);
    return UsageReport.of(
        UsageRows.read(
            seen, TaskSelection.activeCluster(seen, asked.cluster()), site.now(), asked.days()));
  }

  private Inspector inspector(ApiRequest request) {
    return new Inspector(site.read(request), site.now());
  }

  private NamedTasks namedTasks(NamedTasks.Query asked, ApiRequest request) {
    String name = ApiRequest.given(asked.name(), "name");
    return NamedTasks.of(
        TaskSelection.of(site.read(request), asked.cluster(), name), request.rights());
  }
}
