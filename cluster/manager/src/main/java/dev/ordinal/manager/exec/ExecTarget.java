package dev.ordinal.manager.exec;

import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The running container in which a command is to run. */
record ExecTarget(Task task, String container) {
  /**
   * Chooses the first of the named tasks that runs and allows commands.
   *
   * @param container null: the task's only one
   * @throws EcsException if there is none, saying what to do
   */
  static ExecTarget of(TaskSelection named, @Nullable String container) {
    List<Task> live = named.tasks().stream().filter(ExecTarget::hasRunningContainer).toList();
    if (live.isEmpty()) {
      throw EcsException.client(
          "No container of %s is running. 'ordinal cluster why' says why.", named.name());
    }
    Task task =
        live.stream()
            .filter(each -> each.setup().enableExecuteCommand())
            .findFirst()
            .orElseThrow(() ->
                EcsException.client(
                    "Task %s was started without enableExecuteCommand. Give"
                        + " --enable-execute-command to run-task or batch submit,"
                        + " or to update-service together"
                        + " with --force-new-deployment.",
                    live.getFirst().id()));
    return new ExecTarget(task, choose(task, container));
  }

  /** A task is still pending while one of its containers waits for another. */
  private static boolean hasRunningContainer(Task task) {
    return !task.progress().isStopped()
        && task.progress().containers().stream().anyMatch(ExecTarget::runs);
  }

  private static boolean runs(Container container) {
    return container.lastStatus() == TaskStatus.RUNNING;
  }

  private static String choose(Task task, @Nullable String name) {
    List<Container> all = task.progress().containers();
    List<Container> meant =
        all.stream().filter(each -> name == null || each.name().equals(name)).toList();
    if (meant.size() != 1) {
      throw EcsException.client(
          "Task %s has %s. Give --container with one of: %s.",
          task.id(),
          name == null ? "several containers" : "no container '%s'".formatted(name),
          all.stream().map(Container::name).collect(Collectors.joining(", ")));
    }
    Container chosen = meant.getFirst();
    if (!runs(chosen)) {
      throw EcsException.client(
          "Container %s of task %s is %s.", chosen.name(), task.id(), chosen.lastStatus());
    }
    return chosen.name();
  }
}
