package dev.ordinal.testkit.sweep;

import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * No task of a job runs twice at a time, no daemon twice on an instance, and gangs start whole. A
 * service waits for its stopping tasks.
 */
record ShippedPromises() implements Promises {

  @Override
  public Optional<String> seat(Task task) {
    if (task.group().startsWith("job:")) {
      return Optional.of(task.group() + " number " + number(task));
    }
    boolean isApart =
        List.of("service:" + ServiceWork.APART, "service:" + ServiceWork.DAEMON)
                .contains(task.group())
            && !task.progress().isToStop();
    return Optional.of(task.group() + " on " + task.instanceId())
        .filter(_ -> isApart || Environment.isDaemon(task.group()));
  }

  @Override
  public int together(Task task) {
    return task.group().startsWith("job:" + JobWork.GANG) ? JobWork.GANG_SIZE : 0;
  }

  /** The number of a task in its job. */
  static String number(Task task) {
    return Objects.requireNonNull(task.overrides().containerOverrides().getFirst().environment())
        .stream()
        .filter(variable -> variable.name().equals("ORDINAL_TASK"))
        .map(variable -> String.valueOf(variable.value()))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public boolean countsStoppingTasks() {
    return true;
  }
}
