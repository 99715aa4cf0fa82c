package dev.ordinal.agent.life;

import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.MachineFault;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Something that has happened to a task. */
public sealed interface LifeEvent {
  /** The manager wants the task stopped. */
  record StopRequested() implements LifeEvent {}

  /**
   * The agent has been cut off for too long; see {@link Fence}.
   *
   * @param patience the time that is left until all containers must be killed
   */
  record CutOff(Duration lostAfter, Duration patience) implements LifeEvent {}

  /** The stages in which an agent stops its tasks, because it or its machine shuts down. */
  enum Shutdown implements LifeEvent {
    /** A running task serves on while it leaves the names, even if it is told to stop. */
    DRAINING,
    STOPPING,
    /** The time is over. */
    KILLING
  }

  /** The manager knows the task as running, so an earlier agent has dealt with every start. */
  record KnownAsRunning() implements LifeEvent {}

  /** The container's image is on the machine. */
  record Pulled(String container) implements LifeEvent {}

  /** Something is amiss that does not keep the container from running. */
  record Warned(String container, String warning) implements LifeEvent {}

  /** The container has started, or was found as an earlier agent left it. */
  record Started(String container, ContainerStart start) implements LifeEvent {}

  /**
   * The container's image could not be pulled, or the container could not be started.
   *
   * @param fault null: the task is to blame
   */
  record Failed(String container, String reason, @Nullable MachineFault fault)
      implements LifeEvent {}

  /** The container's health check has a result. */
  record Checked(String container, HealthStatus health) implements LifeEvent {}

  /**
   * A check from outside has a new verdict.
   *
   * @param run the start of the container that was checked
   * @param hasCommand whether the container also has a health check of its own
   */
  record Probed(String container, ContainerStart run, boolean hasCommand, ServerVerdict verdict)
      implements LifeEvent {}

  /** The container cannot be killed. It may still exit later. */
  record Stuck(String container) implements LifeEvent {}

  /** The container has exited. */
  record Exited(String container, ContainerExit exit) implements LifeEvent {}
}
