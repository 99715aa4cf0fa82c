package dev.ordinal.agent.life;

import dev.ordinal.manager.model.TaskReport;
import java.time.Duration;

/** Something that the agent must do for a task. */
public sealed interface LifeAction {
  /** Pulls the container's image. The outcome is {@code Pulled} or {@code Failed}. */
  record Pull(String container) implements LifeAction {}

  /** Starts or restarts the container. The outcome is {@code Started} or {@code Failed}. */
  record Start(String container) implements LifeAction {}

  /** Stops the container, by force after its stop timeout. The outcome is {@code Exited}. */
  record Stop(String container) implements LifeAction {}

  /** Stops the container, by force after {@code patience}, even if it is stopping already. */
  record StopWithin(String container, Duration patience) implements LifeAction {}

  /** Gives up a start. The outcome is {@code Failed}, or {@code Started} if it is too late. */
  record CancelStart(String container) implements LifeAction {}

  /** Sends the whole state of the task to the manager. */
  record Report(TaskReport report) implements LifeAction {}
}
