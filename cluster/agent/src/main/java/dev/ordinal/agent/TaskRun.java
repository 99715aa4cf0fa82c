package dev.ordinal.agent;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.LifeAction;
import dev.ordinal.agent.life.LifeEvent;
import dev.ordinal.agent.life.TaskLife;
import dev.ordinal.agent.life.TaskPlans;
import dev.ordinal.agent.metadata.MetadataEndpoint;
import dev.ordinal.agent.metadata.TaskMetadata;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.agent.runtime.RunningCommand;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.agent.runtime.TimeLimit;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.TaskReport;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one task: carries out what its {@link TaskLife} decides, and feeds the outcomes back. Every
 * action has its own thread, so neither a slow pull nor an absent manager delays the others.
 */
final class TaskRun {
  private static final Logger LOG = LoggerFactory.getLogger(TaskRun.class);

  /** For the engine to create and start one container, whose image it has. */
  private static final Duration START_MAX = Duration.ofMinutes(3);

  /** A trial that begins then has its result before {@link #START_MAX}. */
  private static final Duration SLOW_START = Duration.ofSeconds(100);

  /** A start gets this long to end by itself after its task was told to stop. */
  private static final Duration LAST_START = Duration.ofSeconds(20);

  private final Host host;
  private final PayloadMessage.OfTask task;
  private final TaskSandbox sandbox;
  private final UsageMeter meter;
  private final TaskGpus gpus;
  private final Outbox outbox;
  private final TaskMetadata metadata;
  private final TaskLife life;
  private final ServerWatches servers;
  private final StartTrials trials;
  private final Function<String, Optional<LifeEvent.CutOff>> fence;

  /** Completes with the cause when no container may start any more. */
  private final CompletableFuture<String> canceled = new CompletableFuture<>();

  private final AtomicInteger starting = new AtomicInteger();

  private final Mailbox<LifeEvent> events;
  private final Workers threads;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final CompletableFuture<Boolean> drained = new CompletableFuture<>();

  /** The latest stage. An adopted task needs it for its first decision, or it would not drain. */
  private volatile Optional<LifeEvent.Shutdown> shutdown = Optional.empty();

  /** The latest start of each container, by name. */
  private final Map<String, RunningContainer> started = new ConcurrentHashMap<>();

  /**
   * What the tasks of one agent share.
   *
   * @param fence says whether the task with an ARN must stop, because the agent is cut off
   */
  record Site(
      Host host,
      MetadataEndpoint metadata,
      StartTrials trials,
      Function<String, Optional<LifeEvent.CutOff>> fence,
      Optional<MachineGpus> gpus) {}

  TaskRun(Site site, PayloadMessage.OfTask task, TaskSandbox sandbox, Outbox outbox) {
    this.host = site.host();
    this.trials = site.trials();
    this.fence = site.fence();
    this.events = new Mailbox<>(host, Integer.MAX_VALUE);
    this.threads = new Workers(host, "task");
    this.task = task;
    this.sandbox = sandbox;
    this.meter = new UsageMeter(host, task, sandbox);
    this.gpus = new TaskGpus(site, task, meter);
    this.outbox = outbox;
    this.metadata = site.metadata().of(task, sandbox);
    this.servers = new ServerWatches(host, task, this::spawn, events::offer);
    this.life = new TaskLife(TaskPlans.of(task));
  }

  /** Completes when all containers have ended. */
  CompletableFuture<Boolean> ended() {
    return ended;
  }

  /** Completes when a manager has acknowledged that. */
  CompletableFuture<Boolean> reported() {
    return outbox.delivered();
  }

  /** See {@link Outbox#unsentEnd}. */
  Optional<TaskReport> unsentEnd() {
    return outbox.unsentEnd();
  }

  boolean isDaemon() {
    return task.ordinalLaunch() != null && Boolean.TRUE.equals(task.ordinalLaunch().daemon());
  }

  /** Completes when a shutdown need not wait for the task's requests any more. */
  CompletableFuture<?> drained() {
    return CompletableFuture.anyOf(drained, ended);
  }

  /** Takes a stage of a shutdown. Only the task of a service has names to leave. */
  void shutDown(LifeEvent.Shutdown stage) {
    enter(stage);
    if (task.ordinalLaunch() == null || task.ordinalLaunch().serviceName() == null) {
      endDraining();
    }
  }

  /** Stops the task for a shutdown, unless it is a daemon, which waits for the other tasks. */
  void endDraining() {
    if (drained.complete(true) && !isDaemon()) {
      enter(LifeEvent.Shutdown.STOPPING);
    }
  }

  private void enter(LifeEvent.Shutdown stage) {
    shutdown = Optional.of(stage);
    events.offer(stage);
  }

  /** Takes a further payload, and returns the report of the task's end if the store lacks it. */
  Optional<TaskReport> sentAgain(PayloadMessage.OfTask stored) {
    // After a restore, a scheduler may give this ID to a task of another definition.
    if (stored.desiredStatus() == TaskStatus.STOPPED
        || !stored.family().equals(task.family())
        || !stored.version().equals(task.version())) {
      stop();
    }
    return outbox.repeat(
        stored.lastStatus(),
        !task.checks().isEmpty()
            || task.containers().stream().anyMatch(each -> each.healthCheckType() != null));
  }

  /** Stops the task without a report, which could be taken for that of another machine. */
  void disown() {
    if (!ended.isDone() && outbox.mute()) {
      LOG.atWarn()
          .addKeyValue("task", task.arn())
          .log("stopping a task that the store does not have on this machine");
      stop();
    }
  }

  /** Wakes the task if it must stop because the agent is cut off. */
  void checkFence() {
    fence.apply(task.arn()).ifPresent(events::offer);
  }

  UsageMeter meter() {
    return meter;
  }

  void stop() {
    metadata.noteStop();
    events.offer(new LifeEvent.StopRequested());
  }

  /**
   * Starts a further command in one of the task's containers.
   *
   * @throws IOException with a message for the user
   */
  RunningCommand execute(ExecRequest request) throws IOException, InterruptedException {
    if (task.ordinalLaunch() == null || !task.ordinalLaunch().enableExecuteCommand()) {
      throw new IOException("The task was started without enableExecuteCommand.");
    }
    RunningContainer running = started.get(String.valueOf(request.container()));
    if (running == null) {
      throw new IOException("The container has not started yet. Try again.");
    }
    return running.execute(request);
  }

  /** Ends all actions and reports, so that the agent's own end is not reported as the task's. */
  void abandon() {
    threads.shutdownNow();
    metadata.close();
    gpus.release();
  }

  /** Returns when the task has ended, and a manager has acknowledged that. */
  void run() throws InterruptedException {
    try {
      spawn(outbox::deliver);
      observeFence();
      adopt();
      shutdown.ifPresent(life::observe);
      while (true) {
        observeFence();
        List<LifeAction> actions = life.decide(host.clock().millis());
        if (life.isOver()) {
          meter.finish();
          sandbox.release(); // Before the last report, which frees the task's ports for others.
          ended.complete(true);
          actions.forEach(this::perform);
          host.await(reported());
          return;
        }
        actions.forEach(this::perform);
        Optional<LifeEvent> event = nextEvent();
        observeFence(); // The watchdog may have caused this exit, while the agent was frozen.
        event.ifPresent(life::observe);
        if (event.orElse(null) instanceof LifeEvent.StopRequested && starting.get() > 0) {
          spawn(this::giveUpStarts);
        }
      }
    } catch (RejectedExecutionException abandoned) {
      throw new InterruptedException("the agent ends");
    } finally {
      ended.complete(true);
      abandon();
    }
  }

  /** A start can hang on a dead mount for as long as it is allowed to. */
  private void giveUpStarts() throws InterruptedException {
    if (!host.await(ended, LAST_START)) {
      canceled.complete("its task was stopped first");
    }
  }

  /** Comes before each decision, as an agent that was frozen must start nothing when it wakes. */
  private void observeFence() {
    fence.apply(task.arn()).ifPresent(life::observe);
  }

  /** Takes over the containers that an earlier agent started. */
  private void adopt() throws InterruptedException {
    if (task.desiredStatus() == TaskStatus.STOPPED) {
      life.observe(new LifeEvent.StopRequested());
    }
    if (task.lastStatus() == TaskStatus.RUNNING) {
      life.observe(new LifeEvent.KnownAsRunning());
    }
    for (PayloadMessage.OfContainer container : task.containers()) {
      Optional<RunningContainer> found = sandbox.find(container);
      if (found.isEmpty()) {
        continue;
      }
      metadata.resume(container);
      begin(container.name(), found.get(), true, life::observe);
      if (found.get().hasExited()) {
        follow(container.name(), found.get(), life::observe);
      } else {
        spawn(() -> follow(container.name(), found.get(), events::offer));
      }
    }
  }

  /** Empty: a deadline has come first. */
  private Optional<LifeEvent> nextEvent() throws InterruptedException {
    OptionalLong deadline = life.deadlineMillis();
    return deadline.isEmpty()
        ? Optional.of(events.take())
        : Optional.ofNullable(
            events.poll(Duration.ofMillis(deadline.getAsLong() - host.clock().millis())));
  }

  private void perform(LifeAction action) {
    switch (action) {
      case LifeAction.Pull(var name) -> spawn(() -> pull(name));
      case LifeAction.Start(var name) -> {
        starting.incrementAndGet();
        spawn(() -> start(name));
      }
      case LifeAction.Stop(var name) -> spawn(Objects.requireNonNull(started.get(name))::stop);
      case LifeAction.StopWithin(var name, var patience) ->
          spawn(() -> Objects.requireNonNull(started.get(name)).stop(patience));
      case LifeAction.CancelStart _ -> canceled.complete("the agent was cut off");
      case LifeAction.Report(var report) -> {
        metadata.note(report);
        outbox.add(report);
      }
    }
  }

  private void pull(String name) throws InterruptedException {
    try {
      sandbox
          .pull(container(name))
          .ifPresent(warning -> events.offer(new LifeEvent.Warned(name, warning)));
      events.offer(new LifeEvent.Pulled(name));
    } catch (StartFailed failure) {
      events.offer(
          new LifeEvent.Failed(name, String.valueOf(failure.getMessage()), failure.fault()));
    } catch (RuntimeException unforeseen) {
      events.offer(new LifeEvent.Failed(name, "CannotPullContainerError: " + unforeseen, null));
    }
  }

  private void start(String name) throws InterruptedException {
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    CompletableFuture<MachineFault> ofSlowStart = new CompletableFuture<>();
    spawn(() -> {
      if (!host.await(answered, SLOW_START)) {
        Optional.ofNullable(trials.blame(task.gpuIds(name))).ifPresent(ofSlowStart::complete);
      }
    });
    RunningContainer running;
    try {
      running =
          TimeLimit.call(
              host,
              START_MAX,
              canceled,
              () -> {
                gpus.admit(name, sandbox);
                return sandbox.start(metadata.serve(container(name)));
              });
    } catch (ExecutionException failed) {
      events.offer(judge(name, failed));
      return;
    } catch (TimeoutException hung) {
      sandbox.cancelStart(container(name));
      String why =
          canceled.getNow(
              "the engine did not start it within %d minutes".formatted(START_MAX.toMinutes()));
      // The task's own volume may hang, so only a trial convicts the machine.

      events.offer(
          new LifeEvent.Failed(
              name,
              "CannotStartContainerError: " + why,
              ofSlowStart.getNow(MachineFault.MISMATCH)));
      return;
    } finally {
      answered.complete(true);
      starting.decrementAndGet();
    }
    begin(name, running, false, events::offer);
    follow(name, running, events::offer);
  }

  private LifeEvent judge(String name, ExecutionException failed) throws InterruptedException {
    StartFailed failure =
        failed.getCause() instanceof StartFailed known
            ? known
            : new StartFailed("CannotStartContainerError: " + failed.getCause());
    MachineFault fault =
        failure.fault() == null
            ? trials.blame(task.gpuIds(name), sandbox.trial(container(name)))
            : failure.fault();
    trials.checkHost();
    return new LifeEvent.Failed(name, String.valueOf(failure.getMessage()), fault);
  }

  private void begin(
      String name, RunningContainer running, boolean isAdopted, Consumer<LifeEvent> observer)
      throws InterruptedException {
    started.put(name, running);
    var _ = running.stuck().thenRun(() -> events.offer(new LifeEvent.Stuck(name)));
    if (meter.watch(name, running, isAdopted)) {
      spawn(meter::run);
    }
    gpus.watch(name, running, this::spawn);
    observer.accept(new LifeEvent.Started(name, running.start()));
    servers.begin(name, running, isAdopted, observer);
  }

  private void follow(String name, RunningContainer running, Consumer<LifeEvent> observer)
      throws InterruptedException {
    ContainerExit exit =
        running.awaitExit(health -> observer.accept(new LifeEvent.Checked(name, health)));
    servers.end(name);
    observer.accept(new LifeEvent.Exited(name, gpus.judge(name, exit)));
  }

  private PayloadMessage.OfContainer container(String name) {
    return task.containers().stream()
        .filter(container -> container.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void spawn(Workers.Job work) {
    threads.execute(() -> {
      try {
        work.run();
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException fault) {
        LOG.atError().addKeyValue("task", task.arn()).setCause(fault).log("an action failed");
      }
    });
  }
}
