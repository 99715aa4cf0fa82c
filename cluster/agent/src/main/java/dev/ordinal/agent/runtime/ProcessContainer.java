package dev.ordinal.agent.runtime;

import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.agent.life.ExitFacts;
import dev.ordinal.agent.life.HealthTally;
import dev.ordinal.agent.runtime.ContainerSettings.Probe;
import dev.ordinal.agent.runtime.ProcessLauncher.Launched;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** One run of a container as a process, with its health checks. */
final class ProcessContainer implements RunningContainer {
  private final long startedNanos = System.nanoTime();
  private final ProcessLauncher launcher;
  private final Launched main;
  private final ProcessOutput output;
  private final CompletableFuture<Process> exit;
  private final Optional<Probe> probe;
  private final Duration patience;
  private final boolean hasGpus;
  private final Optional<Integer> heldPort;
  private final ContainerStart start;
  private final CompletableFuture<Instant> finished;
  private final CompletableFuture<Boolean> stuck = new CompletableFuture<>();

  /** The commands of {@link #execute} that run. They end with the container. */
  private final Set<ProcessFamily> commands = ConcurrentHashMap.newKeySet();

  private volatile HealthStatus checked = HealthStatus.UNKNOWN;
  private volatile boolean isStopped;
  private volatile boolean isGone;
  private volatile Optional<UseCounters> atExit = Optional.empty();

  ProcessContainer(
      ProcessLauncher launcher,
      Launched main,
      ProcessOutput output,
      HostPorts.Given ports,
      ContainerSettings settings,
      Duration usualPatience) {
    this.launcher = launcher;
    this.main = main;
    this.output = output;
    this.exit = main.process().onExit();
    this.finished = exit.thenApply(_ -> Instant.now());
    this.probe = settings.probe();
    this.patience = settings.stopTimeout(usualPatience);
    this.hasGpus = !settings.task().gpuIds(settings.container().name()).isEmpty();
    this.heldPort = ports.held();
    String id = Long.toString(main.process().pid());
    this.start =
        new ContainerStart(
            System.currentTimeMillis(), ports.bindings(), new Observed(id, null, null, List.of()));
  }

  @Override
  public ContainerStart start() {
    return start;
  }

  @Override
  public boolean hasExited() {
    return !main.process().isAlive();
  }

  @Override
  public RunningCommand execute(ExecRequest request) throws IOException, InterruptedException {
    ProcessCommand command = ProcessCommand.start(launcher, request);
    ProcessFamily family = command.family();
    commands.add(family);
    var _ = family.parent().onExit().thenRun(() -> commands.remove(family));
    if (hasExited()) { // Checked last, as the exit kills only the commands that it finds.
      command.kill();
      throw new IOException("The container has ended.");
    }
    return command;
  }

  @Override
  public ServerProbe probe() {
    return SocketProbe.ofProcess(start.bindings());
  }

  ContainerFacts facts(ContainerSettings settings) {
    Instant started = Instant.ofEpochMilli(start.atMillis());
    return new ContainerFacts(
        Long.toString(main.process().pid()),
        ContainerShape.name(settings.task(), settings.container().name()),
        "",
        settings.allLabels(),
        hasExited()
            ? new ContainerFacts.Run(started, started, finished.join(), main.process().exitValue())
            : new ContainerFacts.Run(started, started, null, null),
        probe.isPresent() ? new ContainerFacts.Health(checked, null, null) : null,
        start.bindings(),
        new ContainerFacts.Network(ContainerSettings.HOST, null),
        List.of());
  }

  Optional<JsonNode> stats() {
    return hasExited() ? Optional.empty() : ProcessStats.of(main.family());
  }

  @Override
  public Optional<Gauge> gauge() {
    return Optional.of(() -> hasExited() ? atExit : ProcessStats.counters(main.family()));
  }

  @Override
  public Set<Long> ownOf(Set<Long> processes) {
    return families()
        .flatMap(each -> each.ids().stream())
        .filter(processes::contains)
        .collect(Collectors.toSet());
  }

  @Override
  public CompletableFuture<Boolean> stuck() {
    return stuck;
  }

  private Stream<ProcessFamily> families() {
    return Stream.concat(Stream.of(main.family()), commands.stream());
  }

  /**
   * Kills whatever the process leaves behind, as the end of a container does. With GPUs, it waits
   * until all of that has gone.
   */
  @Override
  public ContainerExit awaitExit(Consumer<HealthStatus> health) throws InterruptedException {
    if (probe.isPresent()) {
      check(probe.get(), health);
    }
    int code = main.process().waitFor();
    long ranMillis = ranMillis();
    atExit = ProcessStats.atExit(main);
    List<ProcessFamily> all = families().toList();
    all.forEach(ProcessFamily::kill);
    if (hasGpus) {
      expectEnd();
      LastProcesses.await(all.stream().flatMap(each -> each.tag().stream()).toList());
    }
    isGone = true;
    output.awaitEnd();
    ExitFacts facts =
        new ExitFacts(
            isStopped ? ExitFacts.Signal.AGENT : ExitFacts.Signal.NOBODY, ExitFacts.Machine.UP);
    return heldPort
        .filter(_ -> code != 0 && !isStopped)
        .map(port ->
            ContainerExit.interrupted(code, "another program holds its port " + port, ranMillis))
        .orElseGet(() -> facts.judge(code, null, ranMillis));
  }

  private void check(Probe check, Consumer<HealthStatus> health) throws InterruptedException {
    HealthTally tally =
        new HealthTally(check.intervalMillis(), check.startPeriodMillis(), check.retries());
    while (!main.process().waitFor(tally.pauseMillis(ranMillis()), TimeUnit.MILLISECONDS)) {
      long begunMillis = ranMillis();
      boolean hasPassed = passes(check);
      if (!hasExited()) {
        checked = tally.count(hasPassed, begunMillis);
        health.accept(checked);
      }
    }
  }

  private boolean passes(Probe check) throws InterruptedException {
    Launched checking;
    try {
      checking = launcher.launch(check.command(), ProcessBuilder.Redirect.DISCARD);
    } catch (IOException cannotRun) {
      return false;
    }
    CompletableFuture<Object> over = CompletableFuture.anyOf(checking.process().onExit(), exit);
    try {
      // A hanging check must not delay the report of an exit.
      return over.get(check.timeoutMillis(), TimeUnit.MILLISECONDS).equals(checking.process())
          && checking.process().exitValue() == 0;
    } catch (TimeoutException | ExecutionException hangs) {
      return false;
    } finally {
      checking.family().kill();
    }
  }

  /** The kernel knows of an exit before the JVM does. */
  private boolean isAlive() {
    return !hasExited() && ProcessFamily.isAlive(main.family().parent());
  }

  private long ranMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
  }

  @Override
  public void stop() throws InterruptedException {
    stop(patience);
  }

  @Override
  public void stop(Duration timeout) throws InterruptedException {
    if (isAlive()) {
      isStopped = true;
    }
    List<ProcessHandle> tree =
        main.family().connected(); // Without a tag, only now can they be found.
    boolean _ = main.family().parent().destroy();
    try {
      boolean _ = main.process().waitFor(timeout);
    } finally {
      tree.forEach(ProcessHandle::destroyForcibly);
    }
    if (!hasExited()) {
      expectEnd();
    }
  }

  private void expectEnd() {
    CompletableFuture.delayedExecutor(LastProcesses.USUAL_MAX.toSeconds(), TimeUnit.SECONDS)
        .execute(() -> {
          if (!isGone) {
            stuck.complete(true);
          }
        });
  }
}
