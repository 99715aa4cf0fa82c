package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.WholeGang;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A scheduler's request to start or stop tasks. It is idempotent: it takes effect once, however
 * often any copy of the scheduler repeats it.
 */
public sealed interface Wish {
  /**
   * Runs a task.
   *
   * @param name unique among the wishes of this scheduler. If its task has stopped, it is not
   *     started again while the cluster remembers it: by default a day
   * @param definition FAMILY, FAMILY:REVISION or an ARN
   */
  static Run run(String name, String definition, Choice choice) {
    return new Run(name, definition, 1, false, false, choice);
  }

  /**
   * Stops a task, whoever started it, whatever its precedence. The task of another scheduler counts
   * as preempted by this one, not as failed. A protected task keeps running until its protection
   * ends.
   */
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
   * @param changes commit with the tasks, which then start together
   */
  record Run(
      String name,
      String definition,
      int count,
      boolean together,
      boolean looksAtTasks,
      Choice choice,
      TaskSpec spec,
      List<RowChange<?>> changes)
      implements Wish {
    /** The number of tasks that one transaction can start. */
    public static final int COUNT_MAX = 100;

    public Run {
      checkCount(name, count);
      // These often come from a row that lacks the field. Such a wish must not fail the others.
      name = String.valueOf(name);
      definition = String.valueOf(definition);
      changes = List.copyOf(changes);
      together |= !changes.isEmpty() || choice instanceof WholeGang;
    }

    /** As defined, and without changes of rows. */
    public Run(
        String name,
        String definition,
        int count,
        boolean together,
        boolean looksAtTasks,
        Choice choice) {
      this(name, definition, count, together, looksAtTasks, choice, TaskSpec.NONE, List.of());
    }

    static void checkCount(String name, int count) {
      if (count < 1 || count > COUNT_MAX) {
        throw new IllegalArgumentException(
            "%s: the count must be 1 to %d, was %d".formatted(name, COUNT_MAX, count));
      }
    }

    public Run with(TaskSpec other) {
      return new Run(name, definition, count, together, looksAtTasks, choice, other, changes);
    }

    public Run withSize(int cpuUnits, int memoryMib) {
      return with(spec.withSize(cpuUnits, memoryMib));
    }

    public Run withGpus(GpuNeed need) {
      return with(spec.withGpus(need));
    }

    public Run withCommand(String... words) {
      return with(spec.withCommand(words));
    }

    public Run withEnvironment(String variable, String value) {
      return with(spec.withEnvironment(variable, value));
    }

    /** See {@link TaskSpec#withPrecedence}. */
    public Run withPrecedence(int precedence) {
      return with(spec.withPrecedence(precedence));
    }

    /** See {@link TaskSpec#withShare}. */
    public Run withShare(String share) {
      return with(spec.withShare(share));
    }

    /** See {@link TaskSpec#withTimeLimit}. */
    public Run withTimeLimit(Duration time) {
      return with(spec.withTimeLimit(time));
    }

    /** See {@link TaskSpec#withLostAfter}. */
    public Run withLostAfter(Duration time) {
      return with(spec.withLostAfter(time));
    }

    /** See {@link TaskSpec#withDistinctInstance}. It needs {@link #allOrNone}. */
    public Run withDistinctInstance() {
      return with(spec.withDistinctInstance());
    }

    /** See {@link TaskSpec#withSameAttribute}. It needs {@link #allOrNone}. */
    public Run withSameAttribute(String name) {
      return with(spec.withSameAttribute(name));
    }

    public Run withTag(String key, String value) {
      return with(spec.withTag(key, value));
    }

    /**
     * Writes a row in the transaction that starts the tasks. Nothing happens if that row has
     * changed since the policy's catalog; the policy is then asked again.
     *
     * @param shelf one of {@link Shelf#user}
     */
    public <T> Run updating(Shelf<T> shelf, String row, T value) {
      return changing(new RowChange<>(shelf, row, Objects.requireNonNull(value)));
    }

    /** As {@link #updating}, but deletes the row. */
    public <T> Run deleting(Shelf<T> shelf, String row) {
      return changing(new RowChange<T>(shelf, row, null));
    }

    private Run changing(RowChange<?> change) {
      List<RowChange<?>> all = new ArrayList<>(changes);
      all.add(change);
      return new Run(name, definition, count, together, looksAtTasks, choice, spec, all);
    }

    public Run times(int tasks) {
      return new Run(name, definition, tasks, together, looksAtTasks, choice, spec, changes);
    }

    public Run allOrNone() {
      return new Run(name, definition, count, true, looksAtTasks, choice, spec, changes);
    }

    public Run lookingAtTasks() {
      return new Run(name, definition, count, together, true, choice, spec, changes);
    }
  }

  /** A task to stop. */
  record Stop(Task task) implements Wish {}
}
