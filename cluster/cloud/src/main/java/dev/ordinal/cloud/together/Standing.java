package dev.ordinal.cloud.together;

import dev.ordinal.batch.model.Job;
import dev.ordinal.blox.model.DaemonDeployment;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a cluster with its goals, at one order ID. */
final class Standing {
  private final Catalog seen;

  Standing(Catalog seen) {
    this.seen = seen;
  }

  private List<Task> present(String group) {
    return seen.liveTasks(Workload.CLUSTER, group);
  }

  private Stream<Task> present() {
    return seen.groups(Workload.CLUSTER).stream().flatMap(group -> present(group).stream());
  }

  private static long running(List<Task> tasks, String deployment) {
    return tasks.stream()
        .filter(task -> deployment.equals(task.startedBy()) && task.isRunning())
        .count();
  }

  /** The goal that this many instances take tasks. */
  Goal instances(int wanted) {
    return Goal.of("instances", active().count(), wanted);
  }

  private Stream<InstanceState> active() {
    return seen.instanceStates(Workload.CLUSTER).stream()
        .filter(each -> each.agentConnected())
        .filter(each -> each.instance().status() == ContainerInstance.Status.ACTIVE);
  }

  /** The goals that each service and daemon has exactly its tasks. */
  Stream<Goal> kept() {
    return Stream.concat(
        seen.services(Workload.CLUSTER).map(this::service),
        seen.all(Environment.SHELF).stream().map(this::daemon));
  }

  private Goal service(Service service) {
    List<Task> present = present(service.group());
    long running = running(present, service.deployments().getFirst().id());
    boolean isSteady = service.deployments().size() == 1 && present.size() == running;
    Goal goal = Goal.of(service.serviceName(), running, service.desiredCount());
    return new Goal(goal.progress(), goal.isReached() && isSteady);
  }

  private Goal daemon(Environment environment) {
    List<Task> present = present(environment.group());
    String deployment = environment.present().map(DaemonDeployment::id).orElse("");
    long places =
        present.stream()
            .filter(task -> deployment.equals(task.startedBy()) && task.isRunning())
            .map(Task::containerInstanceArn)
            .distinct()
            .count();
    Goal goal = Goal.of(environment.name(), places, active().count());
    return new Goal(goal.progress(), goal.isReached() && present.size() == places);
  }

  /** The goal that at least {@code wanted} tasks of the lasting jobs run. */
  Goal lasting(int wanted) {
    long running =
        seen.all(Job.SHELF).stream()
            .filter(job -> job.name().startsWith(Workload.LASTING))
            .flatMap(job -> present(job.group()).stream())
            .filter(Task::isRunning)
            .count();
    return new Goal("lasting tasks %d/%d".formatted(running, wanted), running >= wanted);
  }

  /** The goal that all jobs with this prefix have succeeded. */
  Goal done(String prefix) {
    List<Job> jobs =
        seen.all(Job.SHELF).stream().filter(job -> job.name().startsWith(prefix)).toList();
    long succeeded = jobs.stream().filter(Job::hasSucceeded).count();
    return Goal.of(prefix + " jobs", succeeded, jobs.size());
  }

  /** The ARNs of the tasks on these instances. */
  Set<String> tasksOn(List<String> instances) {
    return present()
        .filter(task -> instances.contains(task.containerInstanceArn()))
        .map(Task::taskArn)
        .collect(Collectors.toSet());
  }

  /** The goal that all tasks with these ARNs have stopped. */
  Goal ended(Set<String> arns) {
    long present = present().filter(task -> arns.contains(task.taskArn())).count();
    return Goal.of("lost tasks ended", arns.size() - present, arns.size());
  }

  /** The goal that no task is pending. */
  Goal nothingPending() {
    return Goal.of("pending tasks", seen.count(Workload.CLUSTER, ClusterCounter.PENDING), 0);
  }
}
