package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Containers that run together on one instance.
 *
 * @param group the group by which placement counts tasks
 * @param createdAt when it got its instance; see {@link #acceptedAt}
 * @param cpu units that it takes of its instance; null: those of its containers, as for tasks that
 *     older versions started
 * @param memory MiB, likewise
 * @param progress everything that changes
 */
public record Task(
    String taskArn,
    String clusterArn,
    String taskDefinitionArn,
    String containerInstanceArn,
    Overrides overrides,
    @Nullable String startedBy,
    String group,
    Moment createdAt,
    @Nullable String cpu,
    @Nullable String memory,
    @JsonUnwrapped Progress progress,
    @JsonUnwrapped TaskSetup setup) {
  /** How the reason begins if a scheduler stopped the task. */
  public static final String STOPPED_BY_SCHEDULER = "Scaling activity initiated by";

  /** How the reason begins if a scheduler stopped the task because it is unhealthy. */
  private static final String FAILED_CHECKS = "Task failed ";

  /** How the reason begins if the manager cannot give a task what it needs to start. */
  public static final String FAILED_TO_INITIALIZE = "ResourceInitializationError: ";

  /** The reason of a task that was given up with its instance. It may still run. */
  @Internal
  public static final String DEREGISTERED = "Container instance deregistration forced by user";

  /** How the reason begins if the task was stopped because its agent was cut off for too long. */
  @Internal public static final String CUT_OFF = "Instance was cut off";

  /** How the reason begins if the task has run or waited for longer than it may. */
  @Internal public static final String OVER_LIMIT = "Task exceeded its limit";

  /** The {@code containerInstanceArn} of an {@link UnplacedTask}. The task table has none such. */
  @Internal public static final String NO_INSTANCE = "";

  @Internal public static final String STOPPED_BY_USER = "Task stopped by user";

  /** The reason of a task whose program has ended by itself. */
  @Internal public static final String CONTAINER_EXITED = "Essential container in task exited";

  /** Why a task ended, in the terms of ECS. */
  public enum StopCode {
    @JsonProperty("TaskFailedToStart")
    TASK_FAILED_TO_START,
    @JsonProperty("EssentialContainerExited")
    ESSENTIAL_CONTAINER_EXITED,
    @JsonProperty("UserInitiated")
    USER_INITIATED,
    @JsonProperty("ServiceSchedulerInitiated")
    SERVICE_SCHEDULER_INITIATED
  }

  /** How a task differs from its definition. */
  public record Overrides(
      List<OfContainer> containerOverrides,
      @Nullable String taskRoleArn,
      @Nullable String cpu,
      @Nullable String memory,
      @Nullable String executionRoleArn,
      @Nullable Kept ephemeralStorage) {
    public Overrides {
      containerOverrides = Lists.copyOrEmpty(containerOverrides);
      cpu = cpu == null || cpu.isEmpty() ? null : cpu;
      memory = memory == null || memory.isEmpty() ? null : memory;
    }

    /** With the execution role and the storage as defined. */
    public Overrides(
        List<OfContainer> containerOverrides,
        @Nullable String taskRoleArn,
        @Nullable String cpu,
        @Nullable String memory) {
      this(containerOverrides, taskRoleArn, cpu, memory, null, null);
    }

    /** With the size as defined. */
    public Overrides(List<OfContainer> containerOverrides, @Nullable String taskRoleArn) {
      this(containerOverrides, taskRoleArn, null, null);
    }

    public Overrides with(List<OfContainer> containers) {
      return new Overrides(
          containers, taskRoleArn, cpu, memory, executionRoleArn, ephemeralStorage);
    }

    /** The overrides of one container; null: as defined. */
    public record OfContainer(
        @Nullable String name,
        @Nullable List<String> command,
        @Nullable List<ContainerDefinition.KeyValuePair> environment,
        @Nullable Integer cpu,
        @Nullable Integer memory,
        @Nullable Integer memoryReservation,
        @Nullable List<ContainerDefinition.EnvironmentFile> environmentFiles,
        @Nullable List<ContainerDefinition.ResourceRequirement> resourceRequirements) {
      /** Terraform sends 0 for an amount of memory that is not set. */
      public OfContainer {
        memory = Objects.equals(memory, 0) ? null : memory;
        memoryReservation = Objects.equals(memoryReservation, 0) ? null : memoryReservation;
      }

      /** With the environment files and GPUs as defined. */
      public OfContainer(
          @Nullable String name,
          @Nullable List<String> command,
          @Nullable List<ContainerDefinition.KeyValuePair> environment,
          @Nullable Integer cpu,
          @Nullable Integer memory,
          @Nullable Integer memoryReservation) {
        this(name, command, environment, cpu, memory, memoryReservation, null, null);
      }

      /** With the resources as defined. */
      public OfContainer(
          @Nullable String name,
          @Nullable List<String> command,
          @Nullable List<ContainerDefinition.KeyValuePair> environment) {
        this(name, command, environment, null, null, null);
      }
    }
  }

  /**
   * The progress of a task.
   *
   * @param desiredStatus {@code RUNNING} or {@code STOPPED}
   * @param stoppedReason why it is stopping or has stopped
   * @param stopCode likewise, as a constant; null also for tasks stored by versions without it
   * @param healthStatus of the essential containers that have a health check
   */
  public record Progress(
      TaskStatus lastStatus,
      TaskStatus desiredStatus,
      List<Container> containers,
      @Nullable Moment startedAt,
      @Nullable Moment stoppedAt,
      @Nullable String stoppedReason,
      @Nullable StopCode stopCode,
      HealthStatus healthStatus,
      @JsonUnwrapped TaskTimes times) {
    public Progress {
      containers = Lists.copyOrEmpty(containers);
      healthStatus = Objects.requireNonNullElse(healthStatus, HealthStatus.UNKNOWN);
    }

    public Progress withLastStatus(TaskStatus status) {
      return new Progress(
          status,
          desiredStatus,
          containers,
          startedAt,
          stoppedAt,
          stoppedReason,
          stopCode,
          healthStatus,
          times);
    }

    /** Returns the progress with another account of why the task stopped. */
    Progress stoppedFor(StopCode code, String reason) {
      return new Progress(
          lastStatus,
          desiredStatus,
          containers,
          startedAt,
          stoppedAt,
          reason,
          code,
          healthStatus,
          times);
    }

    public Progress with(HealthStatus health) {
      return with(health, times);
    }

    private Progress with(HealthStatus health, TaskTimes newTimes) {
      return new Progress(
          lastStatus,
          desiredStatus,
          containers,
          startedAt,
          stoppedAt,
          stoppedReason,
          stopCode,
          health,
          newTimes);
    }

    public static Progress begun(List<Container> containers) {
      return new Progress(
          TaskStatus.PENDING,
          TaskStatus.RUNNING,
          containers,
          null,
          null,
          null,
          null,
          HealthStatus.UNKNOWN,
          TaskTimes.NONE);
    }

    /** Whether the reason says that a scheduler stopped the task. */
    public boolean wasStoppedByScheduler() {
      return stoppedReason != null && stoppedReason.startsWith(STOPPED_BY_SCHEDULER);
    }

    /** Whether it was told to stop so that another task gets its capacity. That is no failure. */
    public boolean wasPreempted() {
      return Preemptor.in(stoppedReason).isPresent();
    }

    /** Whether a scheduler stopped the task as unhealthy. */
    public boolean hasFailedChecks() {
      return stopCode == StopCode.SERVICE_SCHEDULER_INITIATED
          && String.valueOf(stoppedReason).startsWith(FAILED_CHECKS);
    }

    public boolean isStopped() {
      return lastStatus == TaskStatus.STOPPED;
    }

    /** Whether it is stopping or has stopped. */
    public boolean isToStop() {
      return desiredStatus == TaskStatus.STOPPED;
    }

    /** Whether it ended without being told to, or never started. */
    public boolean hasEndedByItself() {
      return isStopped()
          && switch (stopCode) {
            case null -> !wasStoppedByScheduler();
            case TASK_FAILED_TO_START, ESSENTIAL_CONTAINER_EXITED -> true;
            case USER_INITIATED, SERVICE_SCHEDULER_INITIATED -> false;
          };
    }

    /**
     * Returns the progress of a task that is told to stop. If it was told before, the first reason
     * stays.
     */
    public Progress toStop(@Nullable String reason) {
      if (isToStop()) {
        return this;
      }
      String why = reason == null || reason.isBlank() ? STOPPED_BY_USER : reason;
      return new Progress(
          lastStatus,
          TaskStatus.STOPPED,
          containers,
          startedAt,
          stoppedAt,
          why,
          stopCode(why),
          healthStatus,
          times);
    }

    private StopCode stopCode(String reason) {
      if (reason.startsWith(FAILED_TO_INITIALIZE) && startedAt == null) {
        return StopCode.TASK_FAILED_TO_START;
      }
      return reason.startsWith(STOPPED_BY_SCHEDULER)
              || reason.startsWith(FAILED_CHECKS)
              || reason.startsWith(CUT_OFF)
              || reason.startsWith(OVER_LIMIT)
              || Preemptor.in(reason).isPresent()
          ? StopCode.SERVICE_SCHEDULER_INITIATED
          : StopCode.USER_INITIATED;
    }

    /** The same, and records the time. */
    public Progress toStop(@Nullable String reason, Moment now) {
      return isToStop()
          ? this
          : toStop(reason).with(healthStatus, times.or(new TaskTimes(null, null, now, null)));
    }

    /**
     * Returns the progress of a task that counts as stopped because no agent will report it any
     * more.
     */
    public Progress ended(String reason, Moment now) {
      return toStop(reason, now).after(new TaskReport(TaskStatus.STOPPED, null, List.of()), now);
    }

    /** Returns the progress after {@code report}. Reports after the end change nothing. */
    public Progress after(TaskReport report, Moment now) {
      if (isStopped()) {
        return this;
      }
      List<Container> after = containers.stream().map(each -> after(each, report)).toList();
      TaskStatus reported = report.status() == null ? lastStatus : report.status();
      TaskStatus status = reported.compareTo(lastStatus) > 0 ? reported : lastStatus;
      boolean stops = status == TaskStatus.STOPPED;
      boolean starts = status == TaskStatus.RUNNING && startedAt == null;
      String why = report.reason() == null ? CONTAINER_EXITED : report.reason();
      StopCode code =
          startedAt == null ? StopCode.TASK_FAILED_TO_START : StopCode.ESSENTIAL_CONTAINER_EXITED;
      return new Progress(
          status,
          stops ? TaskStatus.STOPPED : desiredStatus,
          after,
          starts ? now : startedAt,
          stops ? now : null,
          stops && stoppedReason == null ? why : stoppedReason,
          stops && stoppedReason == null ? code : stopCode,
          healthStatus,
          times
              .or(report.times())
              .or(stops ? new TaskTimes(null, null, now, now) : TaskTimes.NONE));
    }

    private static Container after(Container container, TaskReport report) {
      Container after = container;
      for (TaskReport.OfContainer each : report.containers()) {
        if (each.name().equals(container.name())) {
          after = after.after(each);
        }
      }
      return report.status() == TaskStatus.STOPPED
          ? after.after(
              new TaskReport.OfContainer(after.name(), TaskStatus.STOPPED, null, null, List.of()))
          : after;
    }
  }

  /** The last part of its ARN. */
  public String id() {
    return Realm.name(Realm.Kind.TASK, taskArn);
  }

  public String instanceId() {
    return Realm.name(Realm.Kind.CONTAINER_INSTANCE, containerInstanceArn);
  }

  public String clusterName() {
    return Realm.name(Realm.Kind.CLUSTER, clusterArn);
  }

  /** Its precedence, share and scheduler. */
  @Internal
  public Entitlement entitlement() {
    Entitlement stored = setup.entitlement();
    return stored == null ? Entitlement.ofGroup(group) : stored;
  }

  /** The times after which it is stopped. */
  @Internal
  public TaskLimits limits() {
    return Objects.requireNonNullElse(setup.limits(), TaskLimits.NONE);
  }

  @Internal
  public boolean isPlaced() {
    return !NO_INSTANCE.equals(containerInstanceArn);
  }

  /** The time of creation that clients see. It comes before a wait for capacity. */
  @Internal
  public Moment acceptedAt() {
    return Objects.requireNonNullElse(setup.request().waitedSince(), createdAt);
  }

  public boolean isRunning() {
    return progress.lastStatus == TaskStatus.RUNNING;
  }

  /**
   * Checks a request that finds this task under one of its IDs.
   *
   * @throws EcsException if a different request with this token has started the task
   */
  public void requireSameRequest(@Nullable ClientToken token) {
    ClientToken first = setup().request().clientToken();
    boolean _ = first != null && first.isRepeatedBy(token, taskArn());
  }

  /** The IDs of the GPUs that its containers were given. */
  public List<String> gpuIds() {
    return progress().containers().stream()
        .flatMap(each -> Lists.copyOrEmpty(each.spec().gpuIds()).stream())
        .distinct()
        .toList();
  }

  /** When it stopped, in milliseconds since 1970; 0: it has not. */
  public long stoppedMillis() {
    return progress.stoppedAt == null ? 0 : progress.stoppedAt.millis();
  }

  /** Returns the task as clients see it. */
  public Task described() {
    return with(acceptedAt(), progress, setup.described(this));
  }

  /** Returns the task with these CPU units and MiB. */
  @Internal
  public Task withSize(String newCpu, String newMemory) {
    return newCpu.equals(cpu) && newMemory.equals(memory)
        ? this
        : new Task(
            taskArn,
            clusterArn,
            taskDefinitionArn,
            containerInstanceArn,
            overrides,
            startedBy,
            group,
            createdAt,
            newCpu,
            newMemory,
            progress,
            setup);
  }

  public Task with(Progress other) {
    return with(createdAt, other, setup.after(other));
  }

  @Internal
  public Task with(Moment created, Progress newProgress, TaskSetup newSetup) {
    return new Task(
        taskArn,
        clusterArn,
        taskDefinitionArn,
        containerInstanceArn,
        overrides,
        startedBy,
        group,
        created,
        cpu,
        memory,
        newProgress,
        newSetup);
  }
}
