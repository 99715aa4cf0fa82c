package dev.ordinal.agent;

import com.google.common.collect.Comparators;
import dev.ordinal.agent.life.LifeEvent.Shutdown;
import dev.ordinal.agent.life.ShutdownTimes;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.TimeLimit;
import dev.ordinal.common.Host;
import dev.ordinal.manager.protocol.Heartbeat;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the tasks that would otherwise die with their agent or machine, daemons last. Every wait is
 * bounded.
 */
final class OrderlyStop {
  private static final Logger LOG = LoggerFactory.getLogger(OrderlyStop.class);

  /** A person waits for the stop of only an agent. This outlasts the cached answers of DNS. */
  private static final Duration SHORT_DRAINING = Duration.ofSeconds(5);

  private static final Duration LISTING_MAX = Duration.ofSeconds(5);
  private static final Duration ADOPTION_PAUSE = Duration.ofMillis(100);

  private final Host host;
  private final ContainerRuntime runtime;
  private final Map<String, TaskRun> tasks;
  private final StatusReports status;
  private final Leftovers leftovers;
  private final ShutdownTimes times;
  private volatile Optional<Stages> stages = Optional.empty();

  private record Stages(Shutdown ofOthers, Shutdown ofDaemons) {}

  OrderlyStop(
      Host host,
      ContainerRuntime runtime,
      Map<String, TaskRun> tasks,
      StatusReports status,
      Leftovers leftovers,
      ShutdownTimes times) {
    this.times = times;
    this.host = host;
    this.runtime = runtime;
    this.tasks = tasks;
    this.status = status;
    this.leftovers = leftovers;
  }

  /** Returns at once if the tasks can run on. */
  void run() throws InterruptedException {
    long begunNanos = host.nanoTime();
    boolean isOfMachine = runtime.isShuttingDown();
    if (!isOfMachine && (tasks.isEmpty() || runtime.outlivesAgent())) {
      return;
    }
    enter(Shutdown.DRAINING, Shutdown.DRAINING);
    status.announceShutdown();
    LOG.atInfo().addKeyValue("tasks", tasks.size()).log("stopping all tasks for a shutdown");
    Duration draining =
        isOfMachine ? times.draining() : Comparators.min(SHORT_DRAINING, times.draining());
    long drainedNanos = begunNanos + draining.toNanos();
    if (runtime.outlivesAgent()) {
      awaitAdoption(drainedNanos);
    }
    boolean _ = awaitAll(TaskRun::drained, until(drainedNanos));
    long stoppedNanos = drainedNanos + times.stopping().toNanos();
    stopOthers(stoppedNanos);
    stopDaemons(stoppedNanos + times.daemons().toNanos());
    if (!awaitAll(TaskRun::reported, times.reporting())) {
      LOG.atWarn().log("the ends of some tasks are not reported; the next agent reports them");
    }
  }

  private void stopOthers(long untilNanos) throws InterruptedException {
    Function<TaskRun, CompletableFuture<?>> end =
        task -> task.isDaemon() ? CompletableFuture.completedFuture(true) : task.ended();
    enter(Shutdown.STOPPING, Shutdown.DRAINING);
    if (!awaitAll(end, until(untilNanos))) {
      LOG.atWarn().log("the time of a shutdown is nearly over; killing all tasks but daemons");
      enter(Shutdown.KILLING, Shutdown.DRAINING);
      boolean _ = awaitAll(end, times.daemons().dividedBy(2));
    }
  }

  private void stopDaemons(long untilNanos) throws InterruptedException {
    enter(Shutdown.STOPPING, Shutdown.STOPPING);
    if (!awaitAll(TaskRun::ended, until(untilNanos))) {
      LOG.atWarn().log("the time of a shutdown is over; killing the remaining tasks");
      enter(Shutdown.KILLING, Shutdown.KILLING);
    }
  }

  private Duration until(long nanos) {
    return Duration.ofNanos(Math.max(1, nanos - host.nanoTime()));
  }

  /** Ends the draining of the tasks whose requests have nowhere else to go. */
  void heard(Heartbeat heartbeat) {
    List<String> unreplaced = heartbeat.ordinalUnreplaced();
    if (unreplaced != null && stages.isPresent()) {
      unreplaced.stream().map(tasks::get).filter(Objects::nonNull).forEach(TaskRun::endDraining);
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
              Comparators.min(LISTING_MAX, until(untilNanos)),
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
    stages.ifPresent(now -> task.shutDown(task.isDaemon() ? now.ofDaemons() : now.ofOthers()));
  }

  private void enter(Shutdown ofOthers, Shutdown ofDaemons) {
    stages = Optional.of(new Stages(ofOthers, ofDaemons));
    new TreeMap<>(tasks).values().forEach(this::inform);
  }

  private boolean awaitAll(Function<TaskRun, CompletableFuture<?>> step, Duration limit)
      throws InterruptedException {
    return host.await(
        CompletableFuture.allOf(
            tasks.values().stream().map(step).toArray(CompletableFuture<?>[]::new)),
        limit);
  }
}
