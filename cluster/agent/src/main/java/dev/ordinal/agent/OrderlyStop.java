package dev.ordinal.agent;

import dev.ordinal.agent.life.LifeEvent;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.TimeLimit;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the tasks that would otherwise die with their agent or machine. Every wait is bounded. */
final class OrderlyStop {
  private static final Logger LOG = LoggerFactory.getLogger(OrderlyStop.class);

  /**
   * The task of a service gets as long to finish its requests as its scheduler gives by default.
   */
  private static final Duration DRAINING = Duration.ofSeconds(30);

  /** A person waits for the stop of only an agent. This outlasts the cached answers of DNS. */
  private static final Duration SHORT_DRAINING = Duration.ofSeconds(5);

  /** Allows for the longest stop timeout of ECS. */
  private static final Duration STOPPING_MAX = Duration.ofSeconds(125);

  /** The time for the last kills and reports. */
  private static final Duration REPORTING_MAX = Duration.ofSeconds(10);

  private static final Duration LISTING_MAX = Duration.ofSeconds(5);
  private static final Duration ADOPTION_PAUSE = Duration.ofMillis(100);

  private final Host host;
  private final ContainerRuntime runtime;
  private final Map<String, TaskRun> tasks;
  private final StatusReports status;
  private final Leftovers leftovers;
  private volatile Optional<LifeEvent.Shutdown> stage = Optional.empty();

  OrderlyStop(
      Host host,
      ContainerRuntime runtime,
      Map<String, TaskRun> tasks,
      StatusReports status,
      Leftovers leftovers) {
    this.host = host;
    this.runtime = runtime;
    this.tasks = tasks;
    this.status = status;
    this.leftovers = leftovers;
  }

  /** Returns at once if the tasks can run on. */
  void run() throws InterruptedException {
    boolean isOfMachine = runtime.isShuttingDown();
    if (!isOfMachine && (tasks.isEmpty() || runtime.outlivesAgent())) {
      return;
    }
    enter(LifeEvent.Shutdown.DRAINING);
    status.announceShutdown();
    LOG.atInfo().addKeyValue("tasks", tasks.size()).log("stopping all tasks for a shutdown");
    long untilNanos = host.nanoTime() + (isOfMachine ? DRAINING : SHORT_DRAINING).toNanos();
    if (runtime.outlivesAgent()) {
      awaitAdoption(untilNanos);
    }
    Duration left = Duration.ofNanos(untilNanos - host.nanoTime());
    if (left.isPositive()) {
      boolean _ = awaitAll(TaskRun::ended, left);
    }
    enter(LifeEvent.Shutdown.STOPPING);
    if (!awaitAll(TaskRun::ended, STOPPING_MAX)) {
      LOG.atWarn().log("the time of a shutdown is over; killing the remaining tasks");
      enter(LifeEvent.Shutdown.KILLING);
    }
    if (!awaitAll(TaskRun::reported, REPORTING_MAX)) {
      LOG.atWarn().log("the ends of some tasks are not reported; the next agent reports them");
    }
  }

  /**
   * An agent that has just started can stop the tasks of the last one once a manager sends them.
   */
  private void awaitAdoption(long untilNanos) throws InterruptedException {
    try {
      var _ =
          TimeLimit.call(
              host,
              LISTING_MAX,
              () -> {
                leftovers.look();
                return true;
              });
    } catch (ExecutionException | TimeoutException unanswered) {
      LOG.atWarn().setCause(unanswered).log("the tasks of earlier agents cannot be listed");
    }
    while (!leftovers.list().isEmpty() && untilNanos - host.nanoTime() > 0) {
      host.sleep(ADOPTION_PAUSE);
    }
  }

  /** Tells a task how far the shutdown is, if one has begun. */
  void inform(TaskRun task) {
    stage.ifPresent(task::shutDown);
  }

  private void enter(LifeEvent.Shutdown next) {
    stage = Optional.of(next);
    new TreeMap<>(tasks).values().forEach(this::inform);
  }

  private boolean awaitAll(Function<TaskRun, CompletableFuture<Boolean>> step, Duration limit)
      throws InterruptedException {
    return host.await(
        CompletableFuture.allOf(
            tasks.values().stream().map(step).toArray(CompletableFuture<?>[]::new)),
        limit);
  }
}
