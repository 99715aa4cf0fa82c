package dev.ordinal.manager.inspect;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.model.Task;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TaskSelection} as a manager sends it to a client.
 *
 * @param tasks the first {@value #TASKS_MAX}
 * @param total how many tasks the name means, of the archived ones only the newest
 */
public record NamedTasks(
    TaskSelection.Kind kind, String cluster, String name, List<Task> tasks, int total) {
  /** The operation that returns this. */
  public static final String OPERATION = "GetNamedTasks";

  public static final int TASKS_MAX = 100;

  public NamedTasks {
    tasks = List.copyOf(tasks);
  }

  /** A name in a cluster, as {@link TaskSelection#of} reads it. */
  public record Query(@Nullable String cluster, @Nullable String name) {}

  public static NamedTasks of(TaskSelection selection, Rights reader) {
    return new NamedTasks(
        selection.kind(),
        selection.cluster(),
        selection.name(),
        selection.tasks().stream()
            .limit(TASKS_MAX)
            .map(reader.in(selection.cluster())::shown)
            .map(Task::described)
            .toList(),
        selection.tasks().size());
  }
}
