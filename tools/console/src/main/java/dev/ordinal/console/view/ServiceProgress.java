package dev.ordinal.console.view;

import static dev.ordinal.console.view.TaskLine.State.PENDING;
import static dev.ordinal.console.view.TaskLine.State.RUNNING;
import static dev.ordinal.console.view.TaskLine.State.STOPPING;

import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.ordinal.console.view.ServiceViews.State;
import dev.ordinal.manager.model.Deployment;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.model.ServiceDeployment;

/** Derives the state of a service from its records and the counts of its tasks. */
record ServiceProgress(ManagedService managed, int desired, Multiset<TaskEntry.Kind> tasks) {
  static Multiset<TaskEntry.Kind> tasksOf(Deployment deployment, Multiset<TaskEntry.Kind> all) {
    return Multisets.filter(all, kind -> kind.deployment().equals(deployment.id()));
  }

  int count(TaskLine.State state) {
    return count(tasks, state);
  }

  private static int count(Multiset<TaskEntry.Kind> tasks, TaskLine.State state) {
    return Multisets.filter(tasks, kind -> kind.state() == state).size();
  }

  State state() {
    int lacking = desired - count(RUNNING);
    if (!service().isActive()) {
      return State.DRAINING;
    } else if (managed.isHalted()) {
      return State.FAILED;
    } else if (isCrashing(lacking > 0)) {
      return State.CRASHING;
    } else if (lacking > count(PENDING) && hasReported(ServiceAction.UNPLACED)) {
      return State.DEGRADED;
    } else if (service().deployments().size() > 1 || managed.latest().isInProgress()) {
      return isBlocked() ? State.BLOCKED : State.DEPLOYING;
    }
    return lacking > 0 ? State.DEGRADED : State.STEADY;
  }

  private Service service() {
    return managed.service();
  }

  /** A crash loop need not lack tasks: its own run for a moment, and older ones may still run. */
  private boolean isCrashing(boolean lacksTasks) {
    ServiceDeployment latest = managed.latest();
    return latest.isInProgress() && latest.failures().consecutive() > (lacksTasks ? 0 : 1);
  }

  /**
   * The scheduler reports an obstacle only once, and never its end, so the tasks must confirm it.
   */
  private boolean isBlocked() {
    int runningOfPrimary = count(tasksOf(service().deployments().getFirst(), tasks), RUNNING);
    if (runningOfPrimary >= desired || count(PENDING) + count(STOPPING) > 0) {
      return false;
    }
    boolean mayStopATask = count(RUNNING) > service().deploymentConfiguration().least(desired);
    return mayStopATask
        ? hasReported(ServiceAction.UNPLACED) && !isLastStepAStart()
        : hasReported(ServiceAction.UNPLACED) || hasReported(ServiceAction.STUCK);
  }

  private boolean hasReported(ServiceAction action) {
    return service()
        .eventsSinceSteady()
        .flatMap(event -> ServiceAction.of(event).stream())
        .anyMatch(action::equals);
  }

  /** After a start the scheduler waits for health. After a stop it starts a task if one fits. */
  private boolean isLastStepAStart() {
    return service()
        .eventsSinceSteady()
        .map(ServiceAction::withoutService)
        .takeWhile(what -> !what.startsWith(ServiceAction.TASKS_STOPPED.text()))
        .anyMatch(what -> what.startsWith(Service.STARTED));
  }
}
