package dev.ordinal.console.cluster.page;

import com.google.common.primitives.Ints;
import dev.ordinal.batch.JobRows;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.console.cluster.source.Scene;
import dev.ordinal.console.cluster.view.ArchiveViews;
import dev.ordinal.console.cluster.view.JobLine;
import dev.ordinal.console.cluster.view.SearchText;
import dev.ordinal.console.cluster.view.ServiceViews;
import dev.ordinal.console.cluster.view.TaskDetail;
import dev.ordinal.console.cluster.view.TaskIndex;
import dev.ordinal.console.cluster.view.TaskLine;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.console.view.Paged;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UsageRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.ShareReport;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.usage.UsageReport;
import java.util.List;
import java.util.OptionalLong;

/** Services, tasks, jobs and shares. */
record WorkPages(ClusterSources sources) {
  /** Why a service or a task is as it is. */
  record Why(String cause, boolean problem, List<String> sentences) {}

  Paged<ServiceViews.Line> services(ClusterRequest request) {
    return Paged.of(matching(request, request.at()), request.offset());
  }

  Comparison difference(ClusterRequest request) {
    return ServiceViews.compare(
        matching(request, request.since()), matching(request, request.at()));
  }

  private List<ServiceViews.Line> matching(ClusterRequest request, OptionalLong order) {
    String cluster = request.readableCluster();
    SearchText text = new SearchText(request.text("text"));
    return sources.clusters().at(order).services(cluster).stream()
        .filter(line -> text.isIn(line.name()))
        .toList();
  }

  ServiceViews.Detail service(ClusterRequest request) {
    String cluster = request.readableCluster();
    Scene scene = scene(request);
    ServiceViews.Line line = line(scene, cluster, request.required("name"));
    return ServiceViews.detail(scene.catalog(), cluster, line, scene.tasks(cluster));
  }

  static ServiceViews.Line line(Scene scene, String cluster, String name) {
    return scene.services(cluster).stream()
        .filter(line -> line.name().equals(name))
        .findFirst()
        .orElseThrow(() -> Denied.missing("service", name));
  }

  TaskIndex.Found tasks(ClusterRequest request) {
    String cluster = request.readableCluster();
    return scene(request)
        .tasks(cluster)
        .find(
            new TaskIndex.Search(
                request.text("group"),
                request.text("state"),
                request.text("text"),
                request.offset()));
  }

  TaskDetail task(ClusterRequest request) {
    String cluster = request.readableCluster();
    String id = request.required("id");
    return TaskDetail.of(scene(request).catalog(), cluster, id)
        .orElseThrow(() -> Denied.missing("task", id));
  }

  Paged<JobLine> jobs(ClusterRequest request) {
    String cluster = request.readableCluster();
    SearchText text = new SearchText(request.text("text"));
    return JobLine.find(scene(request).jobs(cluster), text, request.offset());
  }

  JobLine.Detail job(ClusterRequest request) {
    String cluster = request.readableCluster();
    String name = request.required("name");
    Catalog catalog = scene(request).catalog();
    return JobRows.find(Archive.including(catalog), name)
        .filter(job -> job.job().request().cluster().equals(cluster))
        .map(job -> JobLine.Detail.of(catalog, job))
        .orElseThrow(() -> Denied.missing("job", name));
  }

  ShareReport shares(ClusterRequest request) {
    String cluster = request.readableCluster();
    return scene(request).shares(cluster);
  }

  Paged<TaskLine> archivedTasks(ClusterRequest request) {
    return archive(request).tasks(request.text("group"), request.offset());
  }

  Paged<JobLine> archivedJobs(ClusterRequest request) {
    return archive(request).jobs(request.text("text"), request.offset());
  }

  private ArchiveViews archive(ClusterRequest request) {
    String cluster = request.readableCluster();
    return new ArchiveViews(scene(request).catalog(), cluster);
  }

  /** Shows the last days before the present. */
  UsageReport usage(ClusterRequest request) {
    String cluster = request.readableCluster();
    Catalog seen = sources.clusters().latest().catalog();
    return UsageReport.of(
        UsageRows.read(
            seen,
            cluster,
            seen.documents().now(),
            Ints.saturatedCast(request.number("days").orElse(1))));
  }

  /** Only of the present. */
  Why diagnosis(ClusterRequest request) {
    String cluster = request.readableCluster();
    Diagnosis found =
        new Inspector(sources.clusters().latest().catalog(), new Moment(System.currentTimeMillis()))
            .diagnose(cluster, request.required("name"));
    return new Why(found.cause().label(), found.cause().isProblem(), found.sentences());
  }

  private Scene scene(ClusterRequest request) {
    return sources.clusters().at(request.at());
  }
}
