package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskRole;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the {@link TaskRole} of stored tasks, and confirms that of new ones. */
@Internal
public final class TaskRoles {
  private TaskRoles() {}

  /** Returns the name of the task's role. */
  public static Optional<String> of(Catalog seen, Task task) {
    return Charges.definition(seen, task)
        .map(found -> TaskRole.apply(seen.tags(ResourceName.of(task)), task.overrides(), found))
        .flatMap(TaskRole::of);
  }

  /**
   * Returns the tags of a new task, with which the role in its overrides counts. The caller must
   * check the right to use that role. An older manager would not, so beside one it has no effect.
   */
  public static List<Tag> addTo(List<Tag> tags, Task.@Nullable Overrides overrides, Catalog seen) {
    return overrides != null
            && TaskRole.isValid(overrides.taskRoleArn())
            && Versions.allow(seen, ClusterLevel.V0_10)
        ? Tags.merged(tags, List.of(TaskRole.OVERRIDDEN))
        : tags;
  }
}
