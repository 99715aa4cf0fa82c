package dev.ordinal.engine.work;

/**
 * Describes a task that should run.
 *
 * @param id the store starts only one task with this ID, whoever asks for it
 */
public record NewTask(TaskTemplate template, String id, Where where) {
  /** Lets the strategies of the task's rules place it. */
  public NewTask(TaskTemplate template, String id) {
    this(template, id, Where.BEST);
  }
}
