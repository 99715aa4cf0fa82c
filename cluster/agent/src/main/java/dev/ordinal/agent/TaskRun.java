package dev.ordinal.agent;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskReport.OfContainer;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one task on its own thread. The task ends when it is told to, or when an essential container
 * ends; then the other containers are stopped.
 */
final class TaskRun {
  private final PayloadMessage.OfTask task;
  private final ContainerRuntime runtime;
  private final Reporter reporter;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  /** In the order of their starts. */
  private final Map<PayloadMessage.OfContainer, RunningContainer> running = new LinkedHashMap<>();

  /** Containers that could not be started. */
  private final List<OfContainer> failed = new ArrayList<>();

  /** Whether an essential one is among them. */
  private boolean isFailed;

  TaskRun(PayloadMessage.OfTask task, ContainerRuntime runtime, Reporter reporter) {
    this.task = task;
    this.runtime = runtime;
    this.reporter = reporter;
  }

  /** Reports the progress of a task, and returns when a manager has acknowledged it. */
  interface Reporter {
    void report(String task, TaskReport report) throws InterruptedException;
  }

  PayloadMessage.OfTask task() {
    return task;
  }

  void stop() {
    stopped.complete(null);
  }

  void run() throws InterruptedException {
    for (PayloadMessage.OfContainer container : inOrder(task.containers())) {
      if (!isFailed && !stopped.isDone()) {
        start(container);
      } else {
        runtime.known(task, container).ifPresent(known -> running.put(container, known));
      }
    }
    if (!isFailed && !stopped.isDone()) {
      report(TaskStatus.RUNNING, null);
      awaitEnd();
    }
    running.values().forEach(container -> container.stop().run());
    for (RunningContainer container : running.values()) {
      await(container.exit());
    }
    report(TaskStatus.STOPPED, isFailed ? "Task failed to start" : null);
  }

  private void start(PayloadMessage.OfContainer container) throws InterruptedException {
    try {
      running.put(container, runtime.start(task, container));
    } catch (ContainerRuntime.StartFailed failure) {
      fail(container, String.valueOf(failure.getMessage()));
    } catch (RuntimeException unforeseen) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedException("the agent ends");
      }
      // For example a variable whose name is not valid.
      fail(container, "CannotStartContainerError: " + unforeseen);
    }
  }

  private void fail(PayloadMessage.OfContainer container, String reason) {
    failed.add(new OfContainer(container.name(), TaskStatus.STOPPED, null, reason, List.of()));
    isFailed = isFailed || container.essential();
  }

  private void awaitEnd() throws InterruptedException {
    Stream<CompletableFuture<?>> ends =
        running.entrySet().stream()
            .filter(entry -> entry.getKey().essential())
            .map(entry -> entry.getValue().exit());
    await(
        CompletableFuture.anyOf(
            Stream.concat(Stream.of(stopped), ends).toArray(CompletableFuture[]::new)));
  }

  private static void await(CompletableFuture<?> end) throws InterruptedException {
    try {
      Object _ = end.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("an end does not fail", e);
    }
  }

  /** Reports the task and all its containers, those that run with this status. */
  private void report(TaskStatus status, @Nullable String reason) throws InterruptedException {
    List<OfContainer> parts = new ArrayList<>(failed);
    running.forEach((container, run) -> {
      Integer exit = run.exit().isDone() ? run.exit().join() : null;
      parts.add(new OfContainer(container.name(), status, exit, null, run.bindings()));
    });
    reporter.report(task.arn(), new TaskReport(status, reason, parts));
  }

  /**
   * Sorts containers so that those that others link to, or use volumes of, come first. In a cycle,
   * the first one listed does.
   */
  static List<PayloadMessage.OfContainer> inOrder(List<PayloadMessage.OfContainer> containers) {
    List<PayloadMessage.OfContainer> ordered = new ArrayList<>();
    List<PayloadMessage.OfContainer> left = new ArrayList<>(containers);
    while (!left.isEmpty()) {
      PayloadMessage.OfContainer next =
          left.stream()
              .filter(each -> left.stream().noneMatch(other -> needs(each, other.name())))
              .findFirst()
              .orElse(left.getFirst());
      left.remove(next);
      ordered.add(next);
    }
    return ordered;
  }

  private static boolean needs(PayloadMessage.OfContainer container, String other) {
    return container.links().stream().anyMatch(link -> link.split(":", 2)[0].equals(other))
        || container.volumesFrom().stream().anyMatch(from -> from.sourceContainer().equals(other));
  }
}
