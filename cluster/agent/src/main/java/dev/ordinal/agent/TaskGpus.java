package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuActivity;
import dev.ordinal.agent.gpu.GpuDevice;
import dev.ordinal.agent.gpu.GpuInventory;
import dev.ordinal.agent.gpu.GpuUse;
import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Keeps one task off broken GPUs, and finds out whether a GPU is to blame for its failure. */
final class TaskGpus {
  /** For the check before a start, and after a stop. */
  private static final Duration SHORT_PATIENCE = Duration.ofSeconds(3);

  /** For the check that decides whether a failure uses up a retry. */
  private static final Duration LONG_PATIENCE = Duration.ofMinutes(1);

  private final Host host;
  private final PayloadMessage.OfTask task;
  private final List<String> ids;
  private final UsageMeter meter;

  /** Empty if the task has no GPU, or the machine no driver. */
  private final Optional<MachineGpus> machine;

  /** The latest run of each container that has GPUs, by name. */
  private final Map<String, RunningContainer> runs = new ConcurrentSkipListMap<>();

  /** The faults for which containers were stopped, by their names. */
  private final Map<String, SortedMap<String, String>> stopped = new ConcurrentHashMap<>();

  private volatile GpuInventory before = GpuInventory.SILENT;

  TaskGpus(TaskRun.Site site, PayloadMessage.OfTask task, UsageMeter meter) {
    this.host = site.host();
    this.task = task;
    this.meter = meter;
    this.ids =
        task.containers().stream()
            .flatMap(each -> task.gpuIds(each.name()).stream())
            .distinct()
            .toList();
    this.machine = site.gpus().filter(_ -> !ids.isEmpty());
  }

  /** Checks the GPUs of a container that is about to start, and describes them to its sandbox. */
  void admit(String name, TaskSandbox sandbox) throws StartFailed, InterruptedException {
    if (machine.isEmpty() || task.gpuIds(name).isEmpty()) {
      return;
    }
    GpuHealth health = machine.get().health();
    boolean isCurrent = health.check(SHORT_PATIENCE);
    SortedMap<String, String> faults = health.faults(task.gpuIds(name));
    if (!faults.isEmpty()) {
      throw new StartFailed("CannotStartContainerError: " + describe(faults), blame(faults));
    }
    stopped.remove(name);
    if (runs.isEmpty()) {
      before = health.latest();
    }
    sandbox.describeGpus(isCurrent ? health.latest() : health.latest().outdated());
  }

  /** Watches a container that has started, until the jobs of {@code spawn} are interrupted. */
  void watch(String name, RunningContainer run, Consumer<Workers.Job> spawn) {
    if (machine.isPresent() && !task.gpuIds(name).isEmpty() && runs.put(name, run) == null) {
      spawn.accept(() -> guard(name, machine.get().health()));
      if (run.gauge().isPresent()) {
        machine.get().load().add(this);
      }
    }
  }

  /** A program on a dead GPU often hangs, or a server goes on answering with errors. */
  private void guard(String name, GpuHealth health) throws InterruptedException {
    while (true) {
      CompletableFuture<Boolean> next = health.nextCheck();
      SortedMap<String, String> losses = health.losses(task.gpuIds(name));
      if (!losses.isEmpty() && stopped.putIfAbsent(name, losses) == null) {
        Objects.requireNonNull(runs.get(name)).stop();
      }
      host.await(next);
    }
  }

  /** Returns the exit of a container, with the fault of a GPU if that has caused it. */
  ContainerExit judge(String name, ContainerExit exit) throws InterruptedException {
    List<String> own = task.gpuIds(name);
    SortedMap<String, String> faults = exit.isOwn() ? null : stopped.get(name);
    boolean hasFailed = exit.reason() == null && !Objects.equals(exit.code(), 0);
    if (machine.isEmpty() || own.isEmpty() || (faults == null && !hasFailed)) {
      return exit;
    }
    GpuHealth health = machine.get().health();
    if (faults == null) {
      if (health.faults(own).isEmpty()
          && !health.check(exit.isOwn() ? LONG_PATIENCE : SHORT_PATIENCE)
          && exit.isOwn()) {
        health.suspect(own);
      }
      // A fault that spares running tasks does not explain a stop, such as at a time limit.
      faults = exit.isOwn() ? health.faults(own) : health.fatalFaults(own);
    }
    return faults.isEmpty()
        ? explained(name, exit, health.latest())
        : new ContainerExit(
            exit.code(), "GpuError: " + describe(faults), exit.ranMillis(), blame(faults), false);
  }

  /** The agent cannot refuse such a share, as it works under NVIDIA's multi-process service. */
  private ContainerExit explained(String name, ContainerExit exit, GpuInventory found) {
    boolean isShare =
        task.containers().stream()
            .filter(each -> each.name().equals(name))
            .anyMatch(each -> each.environment().containsKey(GpuRequirements.SHARE_VARIABLE));
    return found
        .find(ids.getFirst())
        .filter(gpu -> isShare && exit.isOwn() && gpu.kind() == GpuDevice.Kind.EXCLUSIVE)
        .map(_ ->
            new ContainerExit(
                exit.code(),
                "its shared GPU admits one process; change that with 'nvidia-smi -c DEFAULT'",
                exit.ranMillis(),
                null,
                true))
        .orElse(exit);
  }

  private static String describe(SortedMap<String, String> faults) {
    return "its GPU is broken: " + faults.firstEntry().getValue();
  }

  private static MachineFault blame(SortedMap<String, String> faults) {
    return MachineFault.ofGpus(List.copyOf(faults.keySet()));
  }

  /** Describes the task for a sample with these processes and tasks. */
  GpuActivity.User user(Set<Long> processes, List<TaskGpus> all) {
    return new GpuActivity.User(
        ids,
        runs.values().stream()
            .flatMap(run -> run.ownOf(processes).stream())
            .collect(Collectors.toSet()),
        before,
        all.stream()
            .filter(other -> !other.equals(this))
            .flatMap(other -> other.ids.stream())
            .collect(Collectors.toSet()));
  }

  void note(GpuUse use) {
    meter.noteGpus(use);
  }

  /** Ends the samples. */
  void release() {
    machine.ifPresent(gpus -> gpus.load().remove(this));
  }
}
