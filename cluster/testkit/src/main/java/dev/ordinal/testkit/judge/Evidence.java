package dev.ordinal.testkit.judge;

import dev.ordinal.client.Change;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.machine.SimulatedContainer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the store says about each task, beside what its containers really did. */
final class Evidence {

  private final StoredTasks stored;

  /** The containers of each stored task, by its ID, in the order of their starts. */
  private final Map<String, List<SimulatedContainer>> runs = new HashMap<>();

  /** The instances that the store has registered now, by ID. */
  private final Set<String> registered = new HashSet<>();

  /** The IDs of the instances whose deregistration by force was requested. */
  private final Set<String> givenUp = new HashSet<>();

  Evidence(StoredTasks stored) {
    this.stored = stored;
  }

  void apply(Change change) {
    stored.id(change).filter(_ -> change.isDeletion()).ifPresent(runs::remove);
    // An instance has its counters from its registration to its deregistration.
    String[] key = change.key().text().split("/", -1);
    if (key.length > 3 && key[1].equals("free")) {
      boolean _ = change.isDeletion() ? registered.remove(key[3]) : registered.add(key[3]);
    }
  }

  void giveUp(String instance) {
    givenUp.add(instance);
  }

  void started(SimulatedContainer container) {
    runs.computeIfAbsent(container.taskId(), _ -> new ArrayList<>()).add(container);
  }

  Optional<Task> task(SimulatedContainer container) {
    return stored.task(container.taskId());
  }

  List<SimulatedContainer> runs(String task) {
    return runs.getOrDefault(task, List.of());
  }

  List<SimulatedContainer> runs(String task, String container) {
    return runs(task).stream().filter(each -> each.definition().name().equals(container)).toList();
  }

  /** Whether the managers have given its task up, because its agent stayed away. */
  boolean isLost(SimulatedContainer container) {
    return task(container).stream()
        .flatMap(task -> task.progress().containers().stream())
        .anyMatch(
            row -> row.exitCode() == null && String.valueOf(row.reason()).startsWith(Task.CUT_OFF));
  }

  /** Whether it may run although the store has given it up, because its agent could not know. */
  boolean isOrphan(SimulatedContainer container) {

    // The manager gives the tasks up first, and the instance in a later transaction.
    return task(container)
        .map(Task::instanceId)
        .or(container.engine()::instanceId)
        .filter(id -> registered.contains(id) && !givenUp.contains(id))
        .isEmpty();
  }
}
