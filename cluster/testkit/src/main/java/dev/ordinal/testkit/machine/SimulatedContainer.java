package dev.ordinal.testkit.machine;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.agent.life.ExitFacts;
import dev.ordinal.agent.runtime.MountChecks;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.SimulatedStarts;
import dev.ordinal.agent.runtime.UseCounters;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.usage.TaskTotals;
import dev.ordinal.testkit.loop.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a container, which follows a {@link Script} on the wall clock. */
public final class SimulatedContainer implements RunningContainer {

  private static final int KILLED = 137;
  private static final Duration STUCK_AFTER = Duration.ofMinutes(2);

  private static final int STOP_TIMEOUT_SECONDS = 30;

  private final SimulatedEngine engine;
  private final PayloadMessage.OfTask task;
  private final PayloadMessage.OfContainer definition;
  private final ContainerStart start;
  private final Script script;
  private final SimulatedServer server;
  private final List<Timer> timers = new ArrayList<>();
  private final CompletableFuture<Boolean> stuck = new CompletableFuture<>();
  private Optional<SimulatedMounts.Held> mounts = Optional.empty();
  private Optional<HealthStatus> health;
  private @Nullable ContainerExit exit;
  private ExitFacts.Signal signal = ExitFacts.Signal.NOBODY;
  private ExitFacts.Machine machine = ExitFacts.Machine.UP;
  private UseCounters counted = new UseCounters(0, 0, 0);
  private long countedMillis;

  /** Completes when it exits or its health changes. */
  private CompletableFuture<Boolean> changed = new CompletableFuture<>();

  SimulatedContainer(
      SimulatedEngine engine,
      PayloadMessage.OfTask task,
      PayloadMessage.OfContainer definition,
      ContainerStart start,
      Script script) {
    this.engine = engine;
    this.task = task;
    this.definition = definition;
    this.start = start;
    this.script = script;
    this.server = new SimulatedServer(engine.host());
    this.health = SimulatedStarts.health(task, definition);
  }

  void begin(SimulatedMounts.Held held) {
    mounts = Optional.of(held);
    engine.tell(ContainerEvent.Kind.STARTED, this);
    if (script.fate() instanceof Script.Exits(Duration after, int code)) {
      timers.add(engine.after(after, () -> exit(code)));
    }
    if (script.healthyTime().filter(Duration::isZero).isPresent()) {
      failChecks(); // The agent must not see a healthy moment.
    }
    script.healthyTime().ifPresent(time -> timers.add(engine.after(time, this::failChecks)));
  }

  private void failChecks() {
    health = health.map(_ -> HealthStatus.UNHEALTHY);
    server.enter(SimulatedServer.State.FAILS_REQUESTS);
    wake();
  }

  private void wake() {
    changed.complete(true);
    changed = new CompletableFuture<>();
  }

  /** Ends it, unless it has ended. One that is blocked on a mount ends when that answers. */
  public void exit(int code) {
    CompletableFuture<?> unblocked =
        mounts.isPresent() ? mounts.get().unblocked() : CompletableFuture.completedFuture(true);
    if (unblocked.isDone()) {
      end(code, ExitFacts.Machine.UP);
    } else if (exit == null) {
      var _ = unblocked.thenRun(() -> end(code, ExitFacts.Machine.UP));
      if (signal == ExitFacts.Signal.AGENT) {
        timers.add(engine.after(STUCK_AFTER, () -> stuck.complete(true)));
      }
    }
  }

  @Override
  public CompletableFuture<Boolean> stuck() {
    return stuck;
  }

  /** Lets its machine end it now, unless it has ended. */
  public void interrupt(int code) {
    end(code, ExitFacts.Machine.RESTARTED);
  }

  /** Whether its machine has ended it. */
  public boolean wasInterrupted() {
    return machine != ExitFacts.Machine.UP;
  }

  private long ranMillis() {
    return engine.host().clock().millis() - start.atMillis();
  }

  private void end(int code, ExitFacts.Machine state) {
    if (exit == null) {
      load().ifPresent(this::count);
      machine = state;
      // A restart erases what the engine knew of signals.
      exit =
          new ExitFacts(wasInterrupted() ? ExitFacts.Signal.UNKNOWN : signal, machine)
              .judge(code, null, ranMillis());
      timers.forEach(Timer::cancel);
      engine.tell(ContainerEvent.Kind.EXITED, this);
      wake();
    }
  }

  /** Lets a shutdown signal it past its agent. It exits as it would after a stop. */
  public void endWithMachine() {
    interrupt(script.stopCode());
  }

  void kill() {
    if (exit == null) {
      signal = ExitFacts.Signal.AGENT;
      engine.tell(ContainerEvent.Kind.SIGNALED, this);
      exit(KILLED);
    }
  }

  @Override
  public void stop() {
    stop(
        Duration.ofSeconds(
            Objects.requireNonNullElse(definition.stopTimeout(), STOP_TIMEOUT_SECONDS)));
  }

  @Override
  public void stop(Duration timeout) {
    if (exit == null) {
      signal = ExitFacts.Signal.AGENT;
      engine.tell(ContainerEvent.Kind.SIGNALED, this);
      if (!engine.has(SimulatedEngine.Defect.IGNORES_SIGNALS)) {
        timers.add(engine.after(script.stopTime(), () -> exit(script.stopCode())));
      }
      timers.add(engine.after(timeout, () -> exit(KILLED)));
    }
  }

  @Override
  public ContainerExit awaitExit(Consumer<HealthStatus> checks) throws InterruptedException {
    Optional<MountChecks.Watch> watch = mounts.flatMap(SimulatedMounts.Held::watch);
    try {
      ContainerExit end = awaitEnd(checks);
      return watch.isPresent() ? watch.get().judge(end) : end;
    } finally {
      watch.ifPresent(MountChecks.Watch::close);
    }
  }

  private ContainerExit awaitEnd(Consumer<HealthStatus> checks) throws InterruptedException {
    while (exit == null) {
      health.ifPresent(checks);
      engine.host().await(changed);
    }
    engine.awaitEndOf(SimulatedEngine.Defect.IS_DOWN);
    return exit;
  }

  @Override
  public ContainerStart start() {
    return start;
  }

  @Override
  public SimulatedServer probe() {
    return server;
  }

  @Override
  public boolean hasExited() {
    return exit != null;
  }

  /** The first essential container has the load of its task. */
  private Optional<Script.Load> load() {
    return script
        .load()
        .filter(_ ->
            task.containers().stream()
                .filter(PayloadMessage.OfContainer::essential)
                .limit(1)
                .anyMatch(first -> first.name().equals(definition.name())));
  }

  @Override
  public Optional<Gauge> gauge() {
    return load().map(load -> () -> Optional.of(exit == null ? count(load) : counted.ended()));
  }

  private UseCounters count(Script.Load load) {
    long nanos = TimeUnit.MILLISECONDS.toNanos(ranMillis() - countedMillis);
    long bytes = Math.max(1, (long) load.memory().getAsInt() << 20);
    countedMillis = ranMillis();
    counted =
        counted
            .ended()
            .plus(
                new UseCounters(
                    nanos * load.cpu().getAsInt() / TaskTotals.UNITS_A_CORE, bytes, bytes));
    return counted;
  }

  /** Empty while it runs. */
  public Optional<Integer> exitCode() {
    return Optional.ofNullable(exit).map(ContainerExit::code);
  }

  public SimulatedEngine engine() {
    return engine;
  }

  public PayloadMessage.OfTask task() {
    return task;
  }

  public String taskId() {
    return Realm.name(Realm.Kind.TASK, task.arn());
  }

  public PayloadMessage.OfContainer definition() {
    return definition;
  }

  @Override
  public String toString() {
    return "container %s of task %s on %s".formatted(definition.name(), taskId(), engine.name());
  }
}
