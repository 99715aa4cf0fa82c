package dev.ordinal.manager.inspect;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.diagnosis.ClusterEvidence;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.ServiceDiagnosis;
import dev.ordinal.manager.diagnosis.ServiceStanding;
import dev.ordinal.manager.diagnosis.TaskDiagnosis;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the evidence for diagnoses from one state of the store. */
public record Inspector(Catalog catalog, Moment now) {
  /**
   * Diagnoses a service, a task, something that waits, or the most telling task of a job.
   *
   * @param name as in {@link TaskSelection#of}, or {@code daemon:NAME} or {@code scheduler:NAME}
   */
  public Diagnosis diagnose(@Nullable String cluster, String name) {
    return catalog
        .cluster(Cluster.nameIn(cluster))
        .filter(Cluster::isActive)
        .flatMap(active -> new WaitingItems(catalog, active.clusterName(), now).diagnose(name))
        .orElseGet(() -> {
          TaskSelection found = TaskSelection.of(catalog, cluster, name);
          Diagnosis own =
              new StorageFindings(catalog, found.cluster()).addTo(diagnose(found), found);
          return new MachineFindings(catalog, found.cluster()).addTo(own, found);
        });
  }

  private Diagnosis diagnose(TaskSelection found) {
    ClusterEvidence evidence = evidence(found.cluster());
    return switch (found.kind()) {
      case TASK -> diagnoses(found.cluster()).apply(found.tasks().getFirst());
      case JOB -> {
        Diagnosis ofTask =
            TaskDiagnosis.mostTelling(found.tasks().stream(), evidence)
                .or(() ->
                    found.tasks().stream()
                        .findFirst()
                        .map(task -> TaskDiagnosis.of(task, evidence)))
                .orElseGet(() -> Diagnosis.of(Diagnosis.Cause.STOPPED, "It has no task."));
        yield JobWaits.PROVIDER
            .flatMap(jobs -> jobs.summary(catalog, found.cluster(), found.name()))
            .map(ofTask::after)
            .orElse(ofTask);
      }
      case SERVICE -> {
        Service service = catalog.service(found.cluster(), found.name()).orElseThrow();
        ServiceDiagnosis examined = examine(service, found.tasks(), evidence);
        yield new ReservationFindings(catalog, found.cluster())
            .addTo(examined.diagnose(), service, examined.standing().waitReason());
      }
    };
  }

  /** Diagnoses the tasks of a cluster, with or without an instance. */
  Function<Task, Diagnosis> diagnoses(String cluster) {
    ClusterEvidence evidence = evidence(cluster);
    UnplacedTasks unplaced = new UnplacedTasks(catalog, cluster, now);
    return task -> task.isPlaced() ? TaskDiagnosis.of(task, evidence) : unplaced.diagnose(task);
  }

  ServiceDiagnosis examine(Service service, List<Task> tasks, ClusterEvidence evidence) {
    return new ServiceDiagnosis(standing(service, tasks), tasks, evidence);
  }

  /** How a service with these tasks stands. */
  public ServiceStanding standing(Service service, List<Task> tasks) {
    List<Task> live = tasks.stream().filter(task -> !task.progress().isToStop()).toList();
    int running = Math.toIntExact(live.stream().filter(Task::isRunning).count());
    return ServiceRecords.standing(catalog, service, running, live.size() - running);
  }

  public ClusterEvidence evidence(String cluster) {
    return new ClusterEvidence(
        now,
        instance -> catalog.isConnected(cluster, instance),
        instance -> catalog.instance(cluster, instance),
        catalog.roster(cluster).unavailable().values().stream()
            .filter(each -> each.instance().isRegistered() && each.instance().impairment() != null)
            .map(InstanceState::id)
            .toList(),
        catalog::definition,
        catalog.schedulers().stream().anyMatch(each -> each.scheduler().equals(Service.SCHEDULER)));
  }
}
