package dev.ordinal.manager.launch;

/**
 * A task that should run.
 *
 * @param id the store starts only one task with this ID, whoever asks for it
 */
public record NewTask(TaskTemplate template, String id, Where where) {
  /** A task that the strategies of its rules place. */
  public NewTask(TaskTemplate template, String id) {
    this(template, id, Where.BEST);
  }
}
