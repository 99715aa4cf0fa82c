package dev.ordinal.testkit.judge;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.machine.SimulatedEngine;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the store with the machines. Each difference must go away once faults have ended. */
record Agreement(Catalog catalog, Evidence seen) {

  /** The same difference always has the same text. */
  Stream<String> differences(SimulatedEngine engine) {
    String cluster = engine.machine().cluster();
    Optional<String> id = engine.instanceId();
    if (id.isEmpty()) {
      return Stream.of(engine.name() + " is not registered");
    }
    if (catalog.registered(cluster, id.get()).isEmpty()) {
      return Stream.empty();
    }
    if (!catalog.isConnected(cluster, id.get())) {
      return Stream.of("the agent of %s (%s) is not connected".formatted(engine.name(), id.get()));
    }
    return catalog.tasksOn(cluster, id.get()).stream()
        .map(Versioned::value)
        .flatMap(task ->
            difference(task, engine)
                .map(what -> "task %s on %s %s".formatted(task.id(), engine.name(), what))
                .stream());
  }

  private Optional<String> difference(Task task, SimulatedEngine engine) {
    boolean runs =
        seen.runs(task.id()).stream()
            .anyMatch(each -> each.definition().essential() && !each.hasExited());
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
