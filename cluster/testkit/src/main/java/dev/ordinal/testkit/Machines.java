package dev.ordinal.testkit;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.Identity;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.testkit.judge.Judge;
import dev.ordinal.testkit.loop.EventLoop;
import dev.ordinal.testkit.machine.ContainerEvent;
import dev.ordinal.testkit.machine.Script;
import dev.ordinal.testkit.machine.SimulatedContainer;
import dev.ordinal.testkit.machine.SimulatedEngine;
import dev.ordinal.testkit.machine.SimulatedMounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/** The instances of a simulated cluster, and what their tasks do. */
final class Machines {

  private static final Duration JOINING_MAX = Duration.ofMinutes(30);

  /** Keeps time from being skipped while a clone waits for its original. */
  private static final Duration CLONING = Duration.ofSeconds(90);

  private final SimulatedCluster cluster;
  private final Managers managers;
  private final Judge judge;
  private final List<SimulatedInstance> all = new ArrayList<>();
  private final List<Consumer<ContainerEvent>> listeners = new ArrayList<>();

  /** The running containers that their agents sample. */
  private final Set<SimulatedContainer> measured = new HashSet<>();

  private Function<Task, TaskBehavior> behavior = _ -> TaskBehavior.endless();

  Machines(SimulatedCluster cluster, Managers managers, Judge judge) {
    this.cluster = cluster;
    this.managers = managers;
    this.judge = judge;
    cluster
        .loop()
        .stayAwakeWhile(() ->
            !measured.isEmpty()
                || all.stream().anyMatch(each -> each.isOn() && each.engine().isShuttingDown()));
  }

  List<SimulatedInstance> all() {
    return List.copyOf(all);
  }

  /** Starts machines, and waits until each has connected. */
  List<SimulatedInstance> add(List<InstanceSpec> specs) {

    List<SimulatedInstance> added = new ArrayList<>();
    for (InstanceSpec spec : specs) {
      String name = spec.name().orElse("instance-" + (all.size() + 1));
      SimulatedMounts.fileSystemsOf(spec.machine(cluster.name())).forEach(this::addFileSystem);
      added.add(start(name, spec.machine(cluster.name()), new Identity(Optional.empty())));
    }
    for (SimulatedInstance each : added) {
      cluster.advanceUntil(
          seen ->
              each.engine()
                  .instanceId()
                  .filter(id -> seen.isConnected(cluster.name(), id))
                  .isPresent(),
          JOINING_MAX);
    }
    return List.copyOf(added);
  }

  private void addFileSystem(String id) {
    String name = cluster.name();
    cluster
        .store()
        .update(draft ->
            draft.put(
                FeatureRows.CLUSTERS,
                name,
                FeatureRows.of(draft, name).with(id, FileSource.mounted("/mnt/" + id))));
  }

  SimulatedInstance addClone(SimulatedInstance original) {
    cluster.loop().announce(original + " is cloned");
    cluster.loop().fault(CLONING, () -> {});
    return start(
        "instance-" + (all.size() + 1),
        original.engine().machine(),
        original.engine().identity().copy());
  }

  private SimulatedInstance start(String name, Agent.Machine machine, Identity identity) {
    EventLoop loop = cluster.loop();
    all.add(
        new SimulatedInstance(
            loop,
            managers,
            new SimulatedEngine(
                loop.world(), name, machine, identity, this::script, this::observe)));
    return all.getLast();
  }

  void listen(Consumer<ContainerEvent> listener) {
    listeners.add(listener);
  }

  private void observe(ContainerEvent event) {
    judge.observe(event);
    if (event.container().hasExited()) {
      measured.remove(event.container());
    } else if (event.container().gauge().isPresent()) {
      measured.add(event.container());
    }
    listeners.forEach(each -> each.accept(event));
  }

  SimulatedInstance find(String id) {
    return all.stream()
        .filter(each -> each.engine().instanceId().equals(Optional.of(id)))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no simulated instance has the ID " + id));
  }

  /**
   * Tells the judge of a forced deregistration. The row of a task that was stopping does not show
   * it.
   */
  void beforeCall(String operation, JsonNode request) {
    if (operation.equals("DeregisterContainerInstance") && request.path("force").asBoolean(false)) {
      String instance = request.path("containerInstance").asString("");
      judge.giveUp(instance.substring(instance.lastIndexOf('/') + 1));
    }
  }

  void behave(Function<Task, TaskBehavior> next) {
    behavior = next;
  }

  /** An agent would report an exception as a failed start, and so hide it from the test. */
  private Script script(String task) {
    try {
      return judge.task(task).map(behavior).orElseGet(TaskBehavior::endless).script();
    } catch (RuntimeException bug) {
      cluster.loop().fail("the behavior of task " + task, bug);
      throw bug;
    }
  }

  void exit(String task, int code) {
    List<SimulatedContainer> running =
        judge.task(task).stream()
            .flatMap(known -> find(known.instanceId()).engine().running().stream())
            .filter(each -> each.taskId().equals(task) && each.definition().essential())
            .toList();
    if (running.isEmpty()) {
      throw new IllegalStateException(
          "no task with the ID " + task + " runs; if it is about to start, call settle() first");
    }
    cluster.loop().markActive();
    running.forEach(container -> container.exit(code));
  }
}
