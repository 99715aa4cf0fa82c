package dev.ordinal.kit;

import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import org.jspecify.annotations.Nullable;

/** Something that a scheduler wants. It happens once, however often any copy repeats it. */
public sealed interface Wish {
  /**
   * Runs a task.
   *
   * @param name unique among the wishes of this scheduler. If its task has stopped, it is not
   *     started again while the cluster remembers it: a day
   * @param definition FAMILY, FAMILY:REVISION or an ARN
   */
  static Run run(String name, String definition, Choice choice) {
    return new Run(name, definition, 1, false, false, choice);
  }

  /** Stops a task, whoever started it. */
  static Stop stop(Task task) {
    return new Stop(task);
  }

  /**
   * Tasks to run.
   *
   * @param count 1 to {@link #COUNT_MAX}
   * @param together start all or none
   * @param looksAtTasks whether the start is refused if the instance's tasks have changed since
   *     {@code choice}
   * @param gpus replaces the GPUs of the definition's first container; null: as defined
   */
  record Run(
      String name,
      String definition,
      int count,
      boolean together,
      boolean looksAtTasks,
      Choice choice,
      @Nullable GpuNeed gpus)
      implements Wish {
    /** The number of tasks that one transaction can start. */
    public static final int COUNT_MAX = 100;

    public Run {
      if (count < 1 || count > COUNT_MAX) {
        throw new IllegalArgumentException(
            "%s: the count must be 1 to %d, was %d".formatted(name, COUNT_MAX, count));
      }
    }

    /** With the GPUs of the definition. */
    public Run(
        String name,
        String definition,
        int count,
        boolean together,
        boolean looksAtTasks,
        Choice choice) {
      this(name, definition, count, together, looksAtTasks, choice, null);
    }

    public Run withGpus(GpuNeed need) {
      return new Run(name, definition, count, together, looksAtTasks, choice, need);
    }

    public Run times(int tasks) {
      return new Run(name, definition, tasks, together, looksAtTasks, choice, gpus);
    }

    public Run allOrNone() {
      return new Run(name, definition, count, true, looksAtTasks, choice, gpus);
    }

    public Run lookingAtTasks() {
      return new Run(name, definition, count, together, true, choice, gpus);
    }
  }

  /** A task to stop. */
  record Stop(Task task) implements Wish {}
}
