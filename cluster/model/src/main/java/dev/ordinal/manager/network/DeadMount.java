package dev.ordinal.manager.network;

import com.google.common.base.Ascii;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Task;
import org.jspecify.annotations.Nullable;

/**
 * A volume that a running task has been unable to use for a while.
 *
 * @param volume its name in the task's definition
 * @param fileSystem the ID of its file system; null: it is on the machine
 * @param remounted whether a new task on that machine would get a working one; only without a file
 *     system, since attributes say that of file systems
 */
public record DeadMount(String volume, @Nullable String fileSystem, String why, boolean remounted) {
  /** The one reason that can pass by itself, when a file server returns. */
  public static final String SILENT = "it does not answer";

  private static final int TEXT_MAX = 200;

  public DeadMount {
    volume = Ascii.truncate(volume, TEXT_MAX, "...");
    fileSystem = fileSystem == null ? null : Ascii.truncate(fileSystem, TEXT_MAX, "...");
    why = Ascii.truncate(why, TEXT_MAX, "...");
  }

  /** Returns the reason of a task that is stopped for this. No release blames the task for it. */
  public String stopReason() {
    return "%s from the volume %s: %s".formatted(Task.CUT_OFF, volume, why);
  }

  /** Returns a sentence about the task. */
  public String describe(Task task) {
    return "Task %s on instance %s cannot use its volume %s: %s."
        .formatted(Phrases.shortId(task.id()), Phrases.shortId(task.instanceId()), volume, why);
  }
}
