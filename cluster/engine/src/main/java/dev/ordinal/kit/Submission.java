package dev.ordinal.kit;

/**
 * A request to run a task, for a {@link TaskQueue}.
 *
 * @param definition FAMILY, FAMILY:REVISION or an ARN
 * @param count the number of tasks that start together, 1 to {@link Wish.Run#COUNT_MAX}
 * @param priority the highest comes first in the queue
 */
public record Submission(String definition, int count, int priority, TaskSpec spec) {
  public Submission {
    Wish.Run.checkCount(definition, count);
  }

  /** One task as it is defined, with priority 0. */
  public static Submission of(String definition) {
    return new Submission(definition, 1, 0, TaskSpec.NONE);
  }

  public Submission times(int tasks) {
    return new Submission(definition, tasks, priority, spec);
  }

  public Submission withPriority(int other) {
    return new Submission(definition, count, other, spec);
  }

  public Submission with(TaskSpec other) {
    return new Submission(definition, count, priority, other);
  }
}
