package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Says where a unit is in its life. It follows the tasks at once, before the job's row records
 * their ends.
 *
 * @param live its tasks that have not stopped, by rank
 * @param reservation the capacity on which it will start; null unless it is starting
 * @param attainedMillis its service, without an attempt that still runs
 */
public record UnitStatus(
    JobUnit unit,
    Phase phase,
    List<Task> live,
    @Nullable Reservation reservation,
    long attainedMillis) {
  /** The phases are those of the schedulers' protocol. */
  public enum Phase {
    WAITING,
    STARTING,
    RUNNING,
    STOPPING
  }

  /**
   * Returns the status, or nothing if its scheduler has nothing to decide: it is ending, pauses
   * before a retry, or waits for another job.
   *
   * @param tasks finds tasks by ID
   */
  public static Optional<UnitStatus> of(
      JobUnit unit, Function<String, Optional<Task>> tasks, Reservations reservations) {
    List<JobTask> parts = unit.parts();
    long recorded = parts.stream().mapToLong(JobTask::attainedMillis).max().orElseThrow();
    if (unit.isReady()) {
      return Optional.of(
          new UnitStatus(unit, Phase.WAITING, List.of(), null, recorded).with(reservations));
    } else if (!unit.job().isOpen()
        || parts.getFirst().cancellation() != null
        || parts.stream().noneMatch(JobTask::isPresent)) {
      return Optional.empty();
    }
    List<Task> attempt =
        parts.stream()
            .flatMap(part -> Optional.ofNullable(part.task()).flatMap(tasks).stream())
            .toList();
    List<Task> live = attempt.stream().filter(task -> !task.progress().isStopped()).toList();
    JobTask present =
        parts.stream()
            .filter(JobTask::isPresent)
            .max(Comparator.comparingLong(JobTask::attainedMillis))
            .orElseThrow();
    if (attempt.stream().anyMatch(task -> task.progress().wasPreempted())) {
      long attained =
          Optional.ofNullable(present.task())
              .flatMap(tasks)
              .map(present::attainedMillisWith)
              .orElse(present.attainedMillis());
      return Optional.of(
          new UnitStatus(unit, Phase.STOPPING, live, null, Math.max(recorded, attained))
              .with(reservations));
    }
    return live.stream().allMatch(task -> task.progress().isToStop())
        ? Optional.empty()
        : Optional.of(new UnitStatus(unit, Phase.RUNNING, live, null, present.attainedMillis()));
  }

  private UnitStatus with(Reservations all) {
    return all.of(unit.owner()).stream()
        .filter(each -> !each.waits())
        .findFirst()
        .map(own -> new UnitStatus(unit, Phase.STARTING, live, own, attainedMillis))
        .orElse(this);
  }

  /** Returns whether it has capacity, or has reserved it. */
  public boolean isPlaced() {
    return phase == Phase.RUNNING || phase == Phase.STARTING;
  }

  /** Returns the capacity of each task, if it {@link #isPlaced}. */
  public List<Slot> slots() {
    if (reservation != null) {
      return reservation.slots();
    }
    return phase == Phase.RUNNING
        ? live.stream()
            .map(task -> Slot.of(task.instanceId(), unit.resolved().need(), task.gpuIds()))
            .toList()
        : List.of();
  }

  public List<String> instances() {
    return slots().stream().map(Slot::instance).toList();
  }
}
