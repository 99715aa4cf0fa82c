package dev.ordinal.testkit.judge;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.machine.SimulatedContainer;
import dev.ordinal.testkit.machine.SimulatedEngine;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the store with the machines. Each difference must go away once faults have ended. */
public final class Agreement {

  private final Catalog catalog;

  public Agreement(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Names an agent that should be connected, and is not. */
  public Stream<String> ofAgent(SimulatedEngine engine) {
    String cluster = engine.machine().cluster();
    return engine.instanceId().stream()
        .filter(
            id -> catalog.registered(cluster, id).isPresent() && !catalog.isConnected(cluster, id))
        .map(id -> "the agent of %s (%s) is not connected".formatted(engine.name(), id));
  }

  /** Names the tasks that differ. The same difference always has the same text. */
  public Stream<String> ofTasks(SimulatedEngine engine) {
    return engine.instanceId().stream()
        .flatMap(id -> catalog.tasksOn(engine.machine().cluster(), id).stream())
        .map(Versioned::value)
        .flatMap(task ->
            difference(task, engine)
                .map(what -> "task %s on %s %s".formatted(task.id(), engine.name(), what))
                .stream());
  }

  /** Names the containers that run, although the store has no live task for them there. */
  public Stream<String> ofContainers(SimulatedEngine engine) {
    return engine.running().stream()
        .filter(container -> !isAccountedFor(container))
        .map(container -> container + " runs unnoticed");
  }

  private boolean isAccountedFor(SimulatedContainer container) {
    String cluster = container.engine().machine().cluster();
    String instance = container.engine().instanceId().orElse("");
    return catalog
        .task(cluster, container.taskId())
        .map(Versioned::value)
        .map(task -> !task.progress().isStopped() && task.instanceId().equals(instance))
        .orElseGet(() ->
            catalog
                .instance(cluster, instance)
                .filter(each -> each.unknownTasks().contains(container.task().arn()))
                .isPresent());
  }

  private static Optional<String> difference(Task task, SimulatedEngine engine) {
    boolean runs =
        engine.running().stream()
            .anyMatch(each -> each.definition().essential() && each.taskId().equals(task.id()));
    if (task.progress().isToStop()) {
      return Optional.of(runs ? "should stop, but runs" : "does not run, but is not STOPPED");
    }
    if (task.isRunning()) {
      return runs ? Optional.empty() : Optional.of("has ended, but is RUNNING");
    }
    return engine.isPulling(task.taskArn())
        ? Optional.empty()
        : Optional.of(runs ? "runs, but is PENDING" : "is not started");
  }
}
