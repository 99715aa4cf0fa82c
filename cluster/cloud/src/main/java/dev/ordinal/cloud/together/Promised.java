package dev.ordinal.cloud.together;

import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.model.Task;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The additional rules for this {@link Workload}: no instance has two tasks of a daemon or of the
 * service with distinct instances, no task of a job runs twice at a time, and gangs start as a
 * whole.
 *
 * @param gang the number of tasks in a gang
 */
record Promised(int gang) implements Promises {
  private static final String OF_JOB = "job:";

  @Override
  public Optional<String> seat(Task task) {
    boolean isAlone = task.group().equals("service:" + Workload.ALONE);
    if (task.group().startsWith(OF_JOB)) {
      return Optional.of(task.group() + " number " + number(task));
    } else if (task.group().startsWith("daemon:") || (isAlone && !task.progress().isToStop())) {
      return Optional.of(task.group() + " on " + task.containerInstanceArn());
    }
    return Optional.empty();
  }

  /** The number of a task in its job, from its environment. */
  private static String number(Task task) {
    return task.overrides().containerOverrides().stream()
        .flatMap(each -> Stream.ofNullable(each.environment()))
        .flatMap(environment -> environment.stream())
        .filter(variable -> variable.name().equals("ORDINAL_TASK"))
        .map(variable -> Objects.requireNonNullElse(variable.value(), ""))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public int together(Task task) {
    boolean isGang =
        task.group().startsWith(OF_JOB + Workload.GANG)
            || task.group().startsWith(OF_JOB + Workload.URGENT);
    return isGang ? gang : 0;
  }
}
