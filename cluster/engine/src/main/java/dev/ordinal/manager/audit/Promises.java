package dev.ordinal.manager.audit;

import dev.ordinal.manager.model.Task;
import java.util.Optional;

/** Additional rules that schedulers promise for their own tasks. */
public interface Promises {
  /** No additional rules. */
  Promises NONE = new Promises() {};

  /**
   * The seat of a task that has not stopped: something that only one task at a time may have, such
   * as being a certain daemon on a certain instance. Empty: it has none.
   */
  default Optional<String> seat(Task task) {
    return Optional.empty();
  }

  /** Whether stopping tasks count towards the maximum of a service, unless they are lost. */
  default boolean countsStoppingTasks() {
    return false;
  }

  /** How many tasks of this task's group must start in one transaction; 0: any number. */
  default int together(Task task) {
    return 0;
  }
}
