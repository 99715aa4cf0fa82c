package dev.ordinal.agent.life;

import dev.ordinal.agent.life.ContainerLife.Phase;
import dev.ordinal.agent.life.ContainerPlan.Need;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.model.TaskTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The life of one task on its instance, as a state machine.
 *
 * <p>All images are pulled first. Each container then starts when its dependencies allow it. The
 * task stops on request, or when an essential container has ended for good. A container is stopped
 * only after all that depend on it have ended. If its agent is cut off, all stop at once.
 *
 * <p>Call {@link #decide} after each {@link #observe}, and at {@link #deadlineMillis}. To take over
 * from an earlier agent, observe everything that it left before the first decision.
 */
public final class TaskLife {
  private static final String FAILED_TO_START = "Task failed to start";

  /** By name; each needs only earlier ones. */
  private final Map<String, ContainerLife> containers = new LinkedHashMap<>();

  private final List<ContainerPlan> plans;
  private TaskStatus status = TaskStatus.PENDING;
  private boolean isStopRequested;
  private LifeEvent.@Nullable CutOff cutOff;
  private LifeEvent.@Nullable Shutdown shutdown;

  /** The essential containers whose exit cannot follow from a signal to another container. */
  private List<ContainerLife> firstToEnd = List.of();

  /** Why the agent has stopped the task on its own; null: it has not. */
  private @Nullable String reason;

  private @Nullable Moment pullStartedAt;
  private @Nullable Moment pullStoppedAt;
  private @Nullable Moment stoppingAt;
  private @Nullable Moment executionStoppedAt;

  /** The containers as the manager knows them. */
  private List<TaskReport.OfContainer> reported;

  public TaskLife(List<ContainerPlan> plans) {
    this.plans = StartOrder.of(plans);
    this.plans.forEach(plan -> containers.put(plan.name(), new ContainerLife(plan)));
    this.reported = all().map(ContainerLife::report).toList();
  }

  public void observe(LifeEvent event) {
    switch (event) {
      case LifeEvent.StopRequested _ -> isStopRequested = true;
      case LifeEvent.CutOff verdict -> fence(verdict);
      case LifeEvent.Shutdown stage -> shutDown(stage);
      case LifeEvent.KnownAsRunning _ -> status = TaskStatus.RUNNING;
      case LifeEvent.Pulled(var name) -> container(name).pulled();
      case LifeEvent.Warned(var name, var warning) -> container(name).warned(warning);
      case LifeEvent.Started(var name, var start) -> container(name).started(start);
      case LifeEvent.Failed(var name, var reason, var fault) ->
          container(name).failed(reason, fault);
      case LifeEvent.Checked(var name, var health) -> container(name).checked(health);
      case LifeEvent.Probed probed -> container(probed.container()).probed(probed);
      case LifeEvent.Stuck(var name) -> container(name).stuck();
      case LifeEvent.Exited(var name, var exit) -> container(name).exited(exit);
    }
  }

  /** A task whose essential container has ended before keeps that outcome. */
  private void fence(LifeEvent.CutOff verdict) {
    if (reason == null && !hasLostAnEssential()) {
      reason =
          "%s for %d s, so its agent stopped the task"
              .formatted(Task.CUT_OFF, verdict.lostAfter().toSeconds());
      isStopRequested = true;
    }
    cutOff = verdict;
  }

  /** From now on the machine may end programs, so only an earlier end is their own. */
  private void shutDown(LifeEvent.Shutdown stage) {
    if (reason == null && !hasLostAnEssential()) {
      reason = ReportReading.SHUT_DOWN;
      isStopRequested = true;
    }
    if (shutdown == null || stage.compareTo(shutdown) > 0) {
      shutdown = stage;
    }
  }

  /**
   * Returns what must be done now, and counts it as begun.
   *
   * @param nowMillis since 1970
   */
  public List<LifeAction> decide(long nowMillis) {
    List<LifeAction> actions = new ArrayList<>();
    all().filter(container -> container.is(Phase.NEW)).forEach(this::giveUpIfPast);
    all().forEach(container -> giveUpIfBlocked(container, nowMillis));
    if (cutOff != null || shutdown == LifeEvent.Shutdown.KILLING) {
      stopAtOnce(cutOff == null ? Duration.ZERO : cutOff.patience(), actions);
      noteStop(new Moment(nowMillis));
    } else if (isStopping()) {
      stop(actions);
      noteStop(new Moment(nowMillis));
    } else {
      pull(actions, nowMillis);
      start(actions);
    }
    if (status == TaskStatus.PENDING && hasStarted()) {
      report(TaskStatus.RUNNING, actions);
    }
    report(all().allMatch(each -> each.is(Phase.ENDED)) ? TaskStatus.STOPPED : status, actions);
    return actions;
  }

  /** When {@link #decide} must be called if no event comes first, in milliseconds since 1970. */
  public OptionalLong deadlineMillis() {
    return all()
        .filter(container -> container.is(Phase.WAITING))
        .flatMap(container -> container.plan().needs().stream())
        .filter(need -> !isMet(need))
        .flatMapToLong(need -> container(need.container()).deadlineMillis().stream())
        .min();
  }

  /** Whether all containers have ended, and the last report was decided. */
  public boolean isOver() {
    return status == TaskStatus.STOPPED;
  }

  private boolean isStopping() {
    boolean servesOn =
        shutdown == LifeEvent.Shutdown.DRAINING
            && status == TaskStatus.RUNNING
            && stoppingAt == null;
    return (isStopRequested && !servesOn) || hasLostAnEssential();
  }

  private boolean hasLostAnEssential() {
    return essentials().anyMatch(container -> container.is(Phase.ENDED));
  }

  /** A task has started when no container is still to start, and no essential one has failed. */
  private boolean hasStarted() {
    return !isStopRequested
        && essentials().allMatch(ContainerLife::hasRun)
        && all().allMatch(container -> container.hasRun() || container.is(Phase.ENDED));
  }

  /** A container must not run twice, even if the earlier agent has left no trace of it. */
  private void giveUpIfPast(ContainerLife container) {
    boolean isRunning = status == TaskStatus.RUNNING;
    if (dependants(container).anyMatch(ContainerLife::hasRun)
        || (isRunning && container.plan().essential())) {
      container.exited(ContainerExit.vanished(null, "it was removed while the agent was down", 0));
    } else if (isRunning) {
      container.enter(Phase.ENDED); // It may have failed to start, and the manager knows why.
    }
  }

  private void giveUpIfBlocked(ContainerLife container, long nowMillis) {
    if (!container.is(Phase.WAITING)) {
      return;
    }
    for (Need need : container.plan().needs()) {
      String waited =
          "DependencyError: needs %s of container %s, which "
              .formatted(need.until(), need.container());
      container(need.container())
          .obstacle(need.until(), nowMillis)
          .ifPresent(obstacle -> container.failed(waited + obstacle, null));
    }
  }

  private void pull(List<LifeAction> actions, long nowMillis) {
    boolean isNew = all().allMatch(container -> container.is(Phase.NEW));
    if (isNew) {
      pullStartedAt = new Moment(nowMillis);
    }
    for (ContainerLife container : containers.values()) {
      if (container.is(Phase.NEW)) {
        container.enter(Phase.PULLING);
        actions.add(new LifeAction.Pull(container.name()));
      }
    }
    if (pullStartedAt != null && pullStoppedAt == null && !isPulling()) {
      pullStoppedAt = new Moment(nowMillis);
    }
  }

  private boolean isPulling() {
    return all().anyMatch(container -> container.is(Phase.PULLING));
  }

  private void start(List<LifeAction> actions) {
    for (ContainerLife container : containers.values()) {
      boolean isReady =
          container.is(Phase.WAITING)
              && !isPulling()
              && container.plan().needs().stream().allMatch(this::isMet);
      if (isReady || container.is(Phase.EXITED)) {
        container.enter(Phase.STARTING);
        actions.add(new LifeAction.Start(container.name()));
      }
    }
  }

  private void stop(List<LifeAction> actions) {
    for (ContainerLife container : all().toList().reversed()) {
      switch (container.phase()) {
        case NEW, PULLING, WAITING, EXITED -> container.enter(Phase.ENDED);
        case RUNNING -> {
          if (dependants(container).allMatch(ContainerLife::isOutOfTheWay)) {
            container.enter(Phase.STOPPING);
            actions.add(new LifeAction.Stop(container.name()));
          }
        }
        case STARTING, CANCELING, STOPPING, FENCED, ENDED -> {}
      }
    }
  }

  private void stopAtOnce(Duration patience, List<LifeAction> actions) {
    for (ContainerLife container : containers.values()) {
      switch (container.phase()) {
        case NEW, PULLING, WAITING, EXITED -> container.enter(Phase.ENDED);
        case STARTING -> {
          container.enter(Phase.CANCELING);
          actions.add(new LifeAction.CancelStart(container.name()));
        }
        case RUNNING, STOPPING -> {
          container.enter(Phase.FENCED);
          actions.add(new LifeAction.StopWithin(container.name(), patience));
        }
        case CANCELING, FENCED, ENDED -> {}
      }
    }
  }

  private void noteStop(Moment now) {
    if (stoppingAt == null) {
      stoppingAt = now;
      if (all().noneMatch(ContainerLife::mayHaveBeenStopped)) {
        firstToEnd = essentials().filter(each -> !each.is(Phase.RUNNING)).toList();
      }
    }
    if (executionStoppedAt == null && hasLostAnEssential()) {
      executionStoppedAt = now;
    }
  }

  private void report(TaskStatus next, List<LifeAction> actions) {
    List<TaskReport.OfContainer> parts = all().map(ContainerLife::report).toList();
    if (next == status && parts.equals(reported)) {
      return;
    }
    boolean hasFailed =
        status == TaskStatus.PENDING
            && next == TaskStatus.STOPPED
            && essentials().anyMatch(ContainerLife::hasFailedToStart);
    TaskTimes times = new TaskTimes(pullStartedAt, pullStoppedAt, stoppingAt, executionStoppedAt);
    status = next;
    reported = parts;
    String why = reason == null ? ownReason(hasFailed) : reason;
    actions.add(new LifeAction.Report(new TaskReport(status, isOver() ? why : null, parts, times)));
  }

  /** Tells the manager if the task has ended before any stop could reach it. */
  private @Nullable String ownReason(boolean hasFailedToStart) {
    if (hasFailedToStart) {
      return FAILED_TO_START;
    }
    return essentials().allMatch(ContainerLife::hasRun)
            && firstToEnd.stream().anyMatch(ContainerLife::hasEndedByItself)
        ? Task.CONTAINER_EXITED
        : null;
  }

  private boolean isMet(Need need) {
    return container(need.container()).meets(need.until());
  }

  /** The containers that need {@code container}, directly or not. */
  private Stream<ContainerLife> dependants(ContainerLife container) {
    return all()
        .filter(other -> !other.name().equals(container.name()))
        .filter(other -> StartOrder.reach(other.plan(), plans).contains(container.plan()));
  }

  private Stream<ContainerLife> essentials() {
    return all().filter(container -> container.plan().essential());
  }

  private Stream<ContainerLife> all() {
    return containers.values().stream();
  }

  private ContainerLife container(String name) {
    return Objects.requireNonNull(containers.get(name), name);
  }
}
