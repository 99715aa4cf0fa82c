package dev.ordinal.testkit.judge;

import com.google.errorprone.annotations.FormatMethod;
import dev.ordinal.agent.Agent;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.testkit.machine.SimulatedContainer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules about what really runs. Each overrides the methods for the events that can break it,
 * and returns what is wrong. {@link dev.ordinal.manager.audit.ClusterAudit} has the rules about
 * rows.
 */
enum MachineRule {
  /** A container starts only on the instance of its task, and only before that has stopped. */
  ASSIGNED {
    @Override
    Optional<String> started(SimulatedContainer container, Evidence seen) {
      Optional<String> place =
          seen.task(container).filter(task -> !task.progress().isStopped()).map(Task::instanceId);
      return unless(
          place.equals(container.engine().instanceId()) || seen.isOrphan(container),
          "%s starts, but the store has no such live task there",
          container);
    }
  },

  /** A container starts once, or again after its exit if it has a restart policy. */
  ONCE {
    @Override
    Optional<String> started(SimulatedContainer container, Evidence seen) {
      List<SimulatedContainer> runs = seen.runs(container.taskId(), container.definition().name());
      boolean isRestart =
          container.definition().restartPolicy() != null
              && runs.stream().filter(each -> !each.hasExited()).count() == 1;
      return unless(runs.size() == 1 || isRestart, "%s starts a second time", container);
    }
  },

  /** The running containers of a machine fit into its CPU and memory, and share no host port. */
  FITS {
    @Override
    Optional<String> started(SimulatedContainer container, Evidence seen) {
      Agent.Machine machine = container.engine().machine();
      List<SimulatedContainer> running =
          container.engine().running().stream().filter(each -> !seen.isOrphan(each)).toList();
      Map<String, Task> tasks = new HashMap<>();
      running.forEach(each -> seen.task(each).ifPresent(task -> tasks.put(task.taskArn(), task)));
      long cpu = tasks.values().stream().mapToLong(task -> amount(task.cpu())).sum();
      long memory = tasks.values().stream().mapToLong(task -> amount(task.memory())).sum();
      List<String> ports = running.stream().flatMap(MachineRule::fixedPorts).toList();
      return unless(
          cpu <= machine.cpu()
              && memory <= machine.memory()
              && Set.copyOf(ports).size() == ports.size(),
          "with %s, tasks use %s of %s CPU units, %s of %s MiB, and the ports %s",
          container,
          cpu,
          machine.cpu(),
          memory,
          machine.memory(),
          ports);
    }
  },

  /**
   * An agent stops a container only if the store says so, if an essential one does not run, if its
   * machine shuts down, or if the task has a time after which it is lost.
   */
  ASKED {
    @Override
    Optional<String> signaled(SimulatedContainer container, Evidence seen) {
      boolean isWanted =
          seen.task(container)
              .filter(
                  task -> !task.progress().isToStop() && task.limits().lostAfterSeconds() == null)
              .isPresent();
      boolean isWhole =
          container.task().containers().stream()
              .filter(PayloadMessage.OfContainer::essential)
              .allMatch(each ->
                  seen.runs(container.taskId(), each.name()).stream()
                      .anyMatch(run -> !run.hasExited()));
      return unless(
          !isWanted || !isWhole || container.engine().isShuttingDown(),
          "%s is told to stop, but nobody asked for that",
          container);
    }
  },

  /** The store calls a task running only after its essential containers have started. */
  STARTED {
    @Override
    Optional<String> stored(Task task, Evidence seen) {
      return unless(
          !task.isRunning()
              || seen.runs(task.id()).stream().anyMatch(each -> each.definition().essential()),
          "task %s is RUNNING, but no machine has started it",
          task.id());
    }
  },

  /**
   * The store calls a task stopped, and frees its capacity, only after its containers have exited.
   */
  ENDED {
    @Override
    Optional<String> stored(Task task, Evidence seen) {
      return seen.runs(task.id()).stream()
          .filter(each -> task.progress().isStopped() && !each.hasExited() && !seen.isOrphan(each))
          .findFirst()
          .map(each -> each + " still runs, but the task is STOPPED");
    }
  },

  /** A stopped task has the exit codes of its containers. */
  EXIT {
    @Override
    Optional<String> stored(Task task, Evidence seen) {
      return task.progress().containers().stream()
          .filter(_ -> task.progress().isStopped())
          .flatMap(row -> wrongCode(row, seen.runs(task.id(), row.name()), seen).stream())
          .findFirst();
    }
  };

  /** Judges the start of a container, which {@code seen} includes. */
  Optional<String> started(SimulatedContainer container, Evidence seen) {
    return Optional.empty();
  }

  /** Judges an agent's signal to a container. */
  Optional<String> signaled(SimulatedContainer container, Evidence seen) {
    return Optional.empty();
  }

  /** Judges a task that was just committed. */
  Optional<String> stored(Task task, Evidence seen) {
    return Optional.empty();
  }

  @FormatMethod
  private static Optional<String> unless(boolean holds, String detail, Object... words) {
    return holds ? Optional.empty() : Optional.of(detail.formatted(words));
  }

  private static long amount(@Nullable String text) {
    return text == null ? 0 : Long.parseLong(text);
  }

  private static Stream<String> fixedPorts(SimulatedContainer container) {
    return container.definition().portMappings().stream()
        .filter(each -> each.hostPort() != 0)
        .map(each -> each.protocol() + "/" + each.hostPort())
        .distinct();
  }

  private static Optional<String> wrongCode(
      Container row, List<SimulatedContainer> runs, Evidence seen) {
    if (runs.isEmpty() || seen.isOrphan(runs.getLast()) || seen.isLost(runs.getLast())) {
      return Optional.empty();
    }
    return runs.getLast()
        .exitCode()
        .filter(code -> !code.equals(row.exitCode()))
        .map(code ->
            "%s exited with %s, but the store says %s"
                .formatted(runs.getLast(), code, row.exitCode()));
  }
}
