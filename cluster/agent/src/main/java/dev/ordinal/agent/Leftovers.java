package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks in the runtime that this agent does not run. Its manager says which must go. */
final class Leftovers {
  private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);

  private final ContainerRuntime runtime;
  private final Predicate<String> isRun;
  private final Set<String> found = ConcurrentHashMap.newKeySet();
  private volatile boolean isDeregistered;

  /**
   * @param isRun whether this agent takes care of the task with an ARN
   */
  Leftovers(ContainerRuntime runtime, Predicate<String> isRun) {
    this.runtime = runtime;
    this.isRun = isRun;
  }

  /** Asks the runtime, and waits for its answer. */
  void look() throws InterruptedException {
    Set<String> kept = new HashSet<>(runtime.keptTasks());
    kept.removeIf(isRun);
    found.retainAll(kept);
    found.addAll(kept);
    if (isDeregistered) {
      for (String task : runtime.ownTasks()) {
        evict(task);
      }
    }
  }

  /**
   * Makes each later look evict the tasks of this agent's folder, since no manager will ask for
   * that any more. The others may belong to another installation that shares the engine.
   */
  void deregistered() {
    isDeregistered = true;
  }

  /** Their ARNs, as of the last look. */
  List<String> list() {
    found.removeIf(isRun);
    return found.stream().sorted().toList();
  }

  /** Kills and deletes the task, if it is a leftover. */
  void evict(String task) throws InterruptedException {
    if (found.remove(task) && !isRun.test(task)) {
      LOG.atInfo().addKeyValue("task", task).log("removing a task that an earlier agent left");
      runtime.evict(task);
    }
  }
}
