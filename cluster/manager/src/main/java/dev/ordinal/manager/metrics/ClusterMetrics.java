package dev.ordinal.manager.metrics;

import dev.ordinal.batch.Schedules;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ScalingRows;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.inspect.GpuSummary;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.JobWaits;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.OutdatedImage;
import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.scaling.ScalableTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The metrics that follow from the store, and so are the same at every manager. For one thread. */
final class ClusterMetrics {
  /** By the ARN of the service. */
  private Map<String, Long> restarts = new HashMap<>();

  /** A stopped task never changes, so its version tells whether it was counted. */
  private long countedThrough;

  void write(Inspector inspector, MetricPage page) {
    Catalog seen = inspector.catalog();
    Map<String, Long> counted = new HashMap<>();
    for (Cluster cluster : seen.clusters().stream().filter(Cluster::isActive).toList()) {
      String name = cluster.clusterName();
      MetricPage ofCluster = page.with("cluster", name);
      instances(seen.instanceStates(name), ofCluster);
      ShareMetrics.write(seen, name, ofCluster);
      NetworkMetrics.write(seen, name, ofCluster);
      StorageMetrics.write(seen, name, ofCluster);
      provisioning(inspector, name, ofCluster);
      new DemandMetrics(inspector, name).write(ofCluster);
      for (Schedule schedule : Schedules.of(seen, name)) {
        MetricPage own = ofCluster.with("schedule", schedule.name());
        own.counter("schedule_runs", schedule.log().runs(), "Times at which a job was submitted.");
        own.counter("schedule_skips", schedule.log().skips(), "Times that were skipped.");
        own.gauge(
            "schedule_late_seconds",
            age(schedule.next(), inspector),
            "How long the next time has been due.");
      }
      ofCluster.gauge(
          "cluster_running_tasks",
          seen.count(name, ClusterCounter.RUNNING),
          "Tasks that were last reported running.");
      ofCluster.gauge(
          "cluster_pending_tasks",
          seen.count(name, ClusterCounter.PENDING),
          "Tasks that are placed, and do not run yet.");
      ofCluster.gauge(
          "cluster_stopped_tasks",
          EndedTask.in(seen, name).count(),
          "Stopped tasks that are still in memory.");
      ofCluster.gauge(
          "cluster_archived_tasks",
          Archive.size(seen, ArchiveKeys.taskCount(name)),
          "Stopped tasks in the archive.");
      for (Service service : seen.services(name).filter(Service::isActive).toList()) {
        MetricPage ofService = ofCluster.with("service", service.serviceName());
        service(inspector, service, ofService);
        long count = restarts.getOrDefault(service.serviceArn(), 0L) + newlyEnded(seen, service);
        counted.put(service.serviceArn(), count);
        ofService.counter(
            "service_restarts",
            count,
            "Tasks that ended by themselves, or were stopped as unhealthy.");
      }
    }
    restarts = counted;
    countedThrough = seen.order();
    queues(inspector, page);
    absentSchedulers(seen, page);
  }

  /** The first scrape counts nothing, or a new manager would report old failures as new. */
  private long newlyEnded(Catalog seen, Service service) {
    return countedThrough == 0
        ? 0
        : seen.groupFrom(service.clusterName(), service.group(), "")
            .filter(AttemptEnd::hasEndedUnasked)
            .flatMap(task -> seen.task(service.clusterName(), task.id()).stream())
            .filter(task -> task.version() > countedThrough)
            .count();
  }

  private static void service(Inspector inspector, Service service, MetricPage page) {
    List<Task> live =
        inspector.catalog().liveTasks(service.clusterName(), service.group()).stream()
            .filter(task -> !task.progress().isToStop())
            .toList();
    ServiceStanding standing = inspector.standing(service, live);
    Set<String> lost = ServiceRecords.lostInstances(inspector.catalog(), service);
    List<Task> counted = live.stream().filter(task -> !lost.contains(task.instanceId())).toList();
    ServiceDeployment latest = standing.managed().latest();
    page.gauge("service_desired_tasks", standing.desired(), "Tasks that should run.");
    ScalingRows.of(inspector.catalog(), service)
        .map(ScalableTarget::bounds)
        .ifPresent(bounds -> {
          page.gauge(
              "service_min_tasks", bounds.min(), "The least count of a service that scales.");
          page.gauge(
              "service_max_tasks", bounds.max(), "The highest count of a service that scales.");
        });
    page.gauge(
        "service_running_tasks",
        standing.running(),
        "Running tasks, without stopping and lost ones.");
    page.gauge(
        "service_pending_tasks", standing.pending(), "Tasks that are placed, and do not run yet.");
    page.gauge(
        "service_unhealthy_tasks",
        counted.stream()
            .filter(task -> task.progress().healthStatus() == HealthStatus.UNHEALTHY)
            .count(),
        "Tasks that fail their health checks.");
    page.gauge(
        "service_outdated_images",
        OutdatedImage.in(service, counted).size(),
        "Containers that run a cached image, because their pull failed.");
    page.gauge(
        "service_pending_seconds",
        counted.stream()
            .filter(task -> !task.isRunning())
            .mapToLong(task -> age(task.createdAt(), inspector))
            .max()
            .orElse(0),
        "The age of the oldest pending task.");
    page.gauge(
        "service_deployment_seconds",
        latest.isInProgress() || standing.managed().isHalted() ? age(latest.since(), inspector) : 0,
        "The age of a deployment that is in progress or has halted.");
  }

  private static void instances(List<InstanceState> all, MetricPage page) {
    List<InstanceState> registered =
        all.stream().filter(each -> each.instance().isRegistered()).toList();
    page.gauge("cluster_instances", registered.size(), "Registered instances.");
    for (InstanceState state : registered) {
      ContainerInstance instance = state.instance();
      MetricPage own = page.with("container_instance", state.id());
      if (instance.impairment() != null) {
        own.gauge("instance_impaired", 1, "The instance's engine or disk fails.");
      } else if (!state.agentConnected()) {
        own.gauge("instance_disconnected", 1, "The instance's agent is not connected.");
      }
      long quarantines = instance.quarantines().stream().filter(Quarantine::isInForce).count();
      if (quarantines > 0) {
        own.gauge(
            "instance_quarantines",
            quarantines,
            "The instance and its GPUs that are in quarantine.");
      }
      GpuSummary.of(state)
          .ifPresent(gpus -> {
            own.gauge("instance_gpus", gpus.count(), "The GPUs of the instance.");
            own.gauge(
                "instance_broken_gpus",
                instance.quarantines().stream().filter(Quarantine::excludesGpu).count(),
                "Those of its GPUs that get no tasks.");
          });
      if (instance.status() == ContainerInstance.Status.DRAINING) {
        own.gauge(
            "instance_draining_tasks",
            state.tasks().size(),
            "Tasks that are left on a draining instance.");
      }
      if (!instance.unknownTasks().isEmpty()) {
        own.gauge(
            "instance_unknown_tasks",
            instance.unknownTasks().size(),
            "Tasks that run there, and that the store does not know.");
      }
    }
  }

  private static void provisioning(Inspector inspector, String cluster, MetricPage page) {
    List<UnplacedTask> waiting = UnplacedRows.waiting(inspector.catalog(), cluster);
    page.gauge(
        "cluster_provisioning_tasks", waiting.size(), "Tasks of RunTask that wait for capacity.");
    page.gauge(
        "cluster_provisioning_seconds",
        waiting.stream().mapToLong(row -> age(row.task().createdAt(), inspector)).max().orElse(0),
        "The age of the oldest task of RunTask that waits for capacity.");
  }

  private static void queues(Inspector inspector, MetricPage page) {
    JobWaits.PROVIDER
        .map(jobs -> jobs.queues(inspector.catalog()))
        .orElse(Map.of())
        .forEach((cluster, queue) -> {
          MetricPage own = page.with("cluster", cluster);
          own.gauge("queue_waiting_jobs", queue.jobs(), "Jobs that have tasks left to start.");
          own.gauge(
              "queue_waiting_tasks", queue.tasks(), "The tasks that jobs have left to start.");
          own.gauge(
              "queue_waiting_seconds",
              age(queue.oldest(), inspector),
              "The age of the oldest waiting job.");
        });
  }

  private static void absentSchedulers(Catalog seen, MetricPage page) {
    JobWaits.PROVIDER
        .map(jobs -> jobs.withoutScheduler(seen))
        .orElse(Map.of())
        .forEach((scheduler, jobs) ->
            page.with("cluster", scheduler.cluster())
                .with("scheduler", scheduler.name())
                .gauge(
                    "queue_jobs_without_scheduler",
                    jobs,
                    "Jobs and submitted rows that wait for a scheduler that does not run."));
  }

  private static long age(Moment since, Inspector inspector) {
    return TimeUnit.MILLISECONDS.toSeconds(Math.max(0, inspector.now().millis() - since.millis()));
  }
}
