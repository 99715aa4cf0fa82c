package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task of {@code RunTask} that has no instance. It waits for capacity, or was stopped while it
 * waited.
 *
 * @param task has {@link Task#NO_INSTANCE}. Its status is {@code PENDING} while it waits
 * @param tags they get a row of their own only when the task is placed
 */
@Internal
public record UnplacedTask(Task task, List<Tag> tags, Placement placement, Ticket ticket) {
  /** The {@code lastStatus} that clients see while it waits. */
  public static final String PROVISIONING = "PROVISIONING";

  public UnplacedTask {
    Stream.of(task, placement, ticket).forEach(Objects::requireNonNull);
    tags = List.copyOf(tags);
  }

  /** What the request has said about the task's place, and the task itself does not record. */
  public record Placement(
      List<PlacementConstraint> constraints,
      List<PlacementStrategy> strategies,
      List<String> subnets,
      List<String> securityGroups) {
    public Placement {
      constraints = List.copyOf(constraints);
      strategies = List.copyOf(strategies);
      subnets = List.copyOf(subnets);
      securityGroups = List.copyOf(securityGroups);
    }
  }

  /**
   * Its place in the queue.
   *
   * @param sequence grows with each request that the queue of a cluster accepts
   * @param unit tasks with the same unit start together. It is the ID of one of them
   * @param shape if a task has no place, then no other task of its shape has one
   */
  public record Ticket(long sequence, String unit, String shape) {
    public Ticket {
      Stream.of(unit, shape).forEach(Objects::requireNonNull);
    }
  }

  public UnplacedTask withTags(List<Tag> others) {
    return new UnplacedTask(task, others, placement, ticket);
  }

  /** Returns the task after {@code StopTask}. Nothing runs, so it ends at once. */
  public UnplacedTask stopped(@Nullable String reason, Moment now) {
    return ended(task.progress().toStop(reason, now), null, now);
  }

  /** Returns the task with the stop code {@code TaskFailedToStart}. */
  public UnplacedTask failed(String reason, Moment now) {
    return ended(task.progress(), reason, now);
  }

  private UnplacedTask ended(Task.Progress progress, @Nullable String reason, Moment now) {
    TaskReport end = new TaskReport(TaskStatus.STOPPED, reason, List.of());
    return new UnplacedTask(task.with(progress.after(end, now)), tags, placement, ticket);
  }
}
