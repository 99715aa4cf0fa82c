package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import dev.ordinal.agent.life.ContainerExit;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.manager.model.Container.NetworkInterface;
import dev.ordinal.manager.model.Container.Observed;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * One run of a container in Docker. The engine runs its health check, so that goes on without an
 * agent. Events of the engine only say when to look: the truth is the container's description.
 */
final class DockerContainer implements RunningContainer {
  /** The exit code of a killed container; also used for a removed one. */
  private static final int KILLED = 137;

  /** How often a call about this container may fail while the engine works. */
  private static final int FAILURES_MAX = 2;

  private static final String OUT_OF_MEMORY =
      "OutOfMemoryError: Container killed due to memory usage";

  private final ContainerSettings settings;
  private final Engine engine;
  private final Duration patience;
  private final String id;
  private final JsonNode first;
  private final ContainerStart start;
  private final Optional<ServerProbe> probe;
  private final Supplier<Thread> copier;
  private final DockerEnding ending;
  private final boolean hasPause;
  private final MountChecks checks;
  private final List<MountChecks.Mount> mounts;
  private final Insistence.Excuse excuse;
  private final CompletableFuture<Boolean> stuck = new CompletableFuture<>();
  private volatile boolean isStopped;
  private volatile String howVanished = "it was removed from Docker";
  private volatile boolean hasEnded;
  private volatile boolean hasLostNamespaces;

  /**
   * @param described by the engine, after the start
   */
  DockerContainer(ContainerSettings settings, JsonNode described, DockerRuntime runtime)
      throws InterruptedException {
    this.settings = settings;
    this.engine = runtime.engine();
    this.patience = settings.stopTimeout(runtime.patience());
    this.id = described.path("Id").asString();
    this.first = described.path("State");
    this.excuse = runtime.excuse();
    this.checks = runtime.directory().orElseThrow().mounts();
    this.mounts = runtime.directory().orElseThrow().sources().of(settings, described);
    this.ending =
        new DockerEnding(
            runtime,
            id,
            time(first, "StartedAt"),
            described.at("/Config/Labels").path(Boot.LABEL).asString(""));
    DockerOutput output = new DockerOutput(engine, described);
    this.copier = () -> output.start(runtime.output(), settings);
    boolean isShared = ContainerShape.sharesNetwork(settings.task());
    // The outline of a fenced task does not tell who owns its network.
    this.hasPause =
        isShared
            ? ContainerShape.hasJoinedPause(described)
            : ContainerShape.needsPause(settings.task());
    JsonNode network = (isShared && hasPause ? pause() : described).path("NetworkSettings");
    this.probe = new DockerFacts(settings, described, network).probe();
    this.start =
        new ContainerStart(
            time(first, "StartedAt").toEpochMilli(),
            new DockerFacts(settings, described, network).bindings(),
            new Observed(
                id,
                digest(described, runtime.images()),
                DockerFacts.health(settings, first),
                isShared ? addresses(network) : List.of()));
  }

  private static @Nullable String digest(JsonNode described, DockerImages images)
      throws InterruptedException {
    try {
      return images.digest(
          described.path("Image").asString(), described.at("/Config/Image").asString(""));
    } catch (Engine.Unanswered hung) {
      return null; // The container runs, so its start must not fail.
    }
  }

  /** The engine forgets the address of an exited container, but not the one that it asked for. */
  private static List<NetworkInterface> addresses(JsonNode network) {
    return network
        .path("Networks")
        .valueStream()
        .map(each ->
            each.at("/IPAMConfig/IPv4Address").asString(each.path("IPAddress").asString("")))
        .filter(address -> !address.isEmpty())
        .map(NetworkInterface::new)
        .toList();
  }

  @Override
  public ContainerStart start() {
    return start;
  }

  @Override
  public ServerProbe probe() {
    return probe.orElseGet(RunningContainer.super::probe);
  }

  @Override
  public boolean hasExited() {
    return !isRunning(first);
  }

  @Override
  public CompletableFuture<Boolean> stuck() {
    return stuck;
  }

  @Override
  public ContainerExit awaitExit(Consumer<HealthStatus> health) throws InterruptedException {
    try (MountChecks.Watch watch = checks.watch(settings.task(), mounts)) {
      ContainerExit exit = awaitEnd(health);
      // The mounts of now say nothing about an exit that an earlier agent has missed.
      return hasExited() && isLongAgo() ? exit : watch.judge(exit);
    }
  }

  private boolean isLongAgo() {
    return time(first, "FinishedAt").plus(engine.callMax()).isBefore(Instant.now());
  }

  private ContainerExit awaitEnd(Consumer<HealthStatus> health) throws InterruptedException {
    Thread copying = copier.get();
    Optional<JsonNode> state = Optional.of(first);
    while (state.filter(DockerContainer::isRunning).isPresent()) {
      state = watch(health);
    }
    ContainerExit exit =
        state.isPresent() ? exit(state.get()) : ContainerExit.vanished(KILLED, howVanished, 0);
    hasEnded = true;
    DockerOutput.awaitEnd(copying);
    return exit;
  }

  /** Returns the state at the exit, or after a while: events that hang look like no events. */
  private Optional<JsonNode> watch(Consumer<HealthStatus> health) throws InterruptedException {
    try {
      return engine.send(
          events(),
          engine.callMax().multipliedBy(2),
          response -> follow(Engine.lines(response), health));
    } catch (Engine.Refused refused) {
      if (!refused.isUnanswered()) {
        Engine.pause(refused);
      }
      return look(health);
    }
  }

  /** The statistics of the engine cost far more than the files of a cgroup. */
  @Override
  public Optional<Gauge> gauge() {
    Supplier<Optional<CgroupCounters>> cgroup =
        Suppliers.memoize(() -> CgroupCounters.ofContainer(id, first.path("Pid").asLong(0)));
    return Optional.of(() -> {
      if (hasEnded || hasExited()) {
        return Optional.empty();
      }
      return cgroup.get().isPresent()
          ? cgroup.get().flatMap(CgroupCounters::tryRead)
          : engine
              .tryFind("/containers/" + id + "/stats?stream=false&one-shot=true")
              .flatMap(UseCounters::ofDocker);
    });
  }

  @Override
  public Set<Long> ownOf(Set<Long> processes) {
    return Set.copyOf(Sets.filter(processes, each -> CgroupCounters.isInContainer(id, each)));
  }

  /** Asks for past events too, as the engine answers before it subscribes. */
  private Request events() {
    Map<String, List<String>> filters =
        Map.of(
            "container", List.of(id, ContainerShape.name(settings.task(), ContainerShape.PAUSE)),
            "event", List.of("kill", "die", "destroy", "health_status"));
    return Request.builder()
        .method(Request.Method.GET)
        .path(
            "/events?since=%d&%s"
                .formatted(time(first, "StartedAt").getEpochSecond(), Engine.filters(filters)))
        .build();
  }

  private Optional<JsonNode> follow(BufferedReader events, Consumer<HealthStatus> health)
      throws IOException, InterruptedException {
    while (true) {
      Optional<JsonNode> state = look(health);
      if (state.filter(DockerContainer::isRunning).isEmpty()) {
        return state;
      }
      String event = events.readLine();
      if (event == null) {
        throw new IOException("the events of Docker have ended");
      }
      ending.read(event);
    }
  }

  /** Returns the state, after it has acted on that of a running container. */
  private Optional<JsonNode> look(Consumer<HealthStatus> health) throws InterruptedException {
    Optional<JsonNode> state = state();
    if (state.isPresent() && isRunning(state.get())) {
      health.accept(DockerFacts.health(settings, state.get()));
      if (lacksPause()) {
        hasLostNamespaces = true;
        stop(Duration.ZERO);
      }
    }
    return state;
  }

  /** Empty: it was removed, or has stopped and cannot be described. Never impairs the instance. */
  private Optional<JsonNode> state() throws InterruptedException {
    int failures = 0;
    while (true) {
      try {
        return engine.find(path("json")).map(each -> each.path("State"));
      } catch (Engine.Refused refused) {
        failures = countFailure(failures);
        if (failures >= FAILURES_MAX && !mayBeListedAsRunning()) {
          howVanished = "it has ended, and Docker cannot describe it: " + refused.getMessage();
          return Optional.empty();
        }
        Engine.pause(refused);
      }
    }
  }

  /** Docker lists containers without their locks, so this works for one that is stuck. */
  private boolean mayBeListedAsRunning() throws InterruptedException {
    return engine
        .tryFind("/containers/json?" + Engine.filters(Map.of("id", List.of(id))))
        .filter(JsonNode::isEmpty)
        .isEmpty();
  }

  /** An outage of the whole engine says nothing about this container, and resets the count. */
  private int countFailure(int failures) throws InterruptedException {
    return engine.outage().isPresent() ? 0 : failures + 1;
  }

  private String path(String call) {
    return "/containers/" + id + "/" + call;
  }

  /** Whether the pause container has ended since this one joined it. */
  private boolean lacksPause() throws InterruptedException {
    if (!hasPause) {
      return false;
    }
    JsonNode state;
    try {
      state = engine.find(pausePath()).orElse(MissingNode.getInstance()).path("State");
    } catch (Engine.Refused unknown) {
      return false; // The next look asks again.
    }
    return !isRunning(state) || time(state, "StartedAt").isAfter(time(first, "StartedAt"));
  }

  private JsonNode pause() throws InterruptedException {
    return engine.inspect(pausePath()).orElse(MissingNode.getInstance());
  }

  private String pausePath() {
    return DockerSandbox.path(settings.task(), ContainerShape.PAUSE) + "/json";
  }

  private ContainerExit exit(JsonNode state) throws InterruptedException {
    int code = state.path("ExitCode").asInt();
    Instant finished = time(state, "FinishedAt");
    long ranMillis = Duration.between(time(state, "StartedAt"), finished).toMillis();
    if (isStopped && !hasLostNamespaces) {
      return new ContainerExit(code, null, ranMillis);
    }
    boolean isOutOfMemory = state.path("OOMKilled").asBoolean(false) && code != 0;
    // The kernel kills the processes of a namespace whose first one has ended.
    if (hasLostNamespaces || (code == KILLED && !isOutOfMemory && lacksPause())) {
      return ContainerExit.vanished(code, "the task's pause container has ended", ranMillis);
    }
    // Docker also sets OOMKilled of a container that has survived a shortage in its task.
    return ending
        .facts(code, finished, settings.task().desiredStatus() == TaskStatus.STOPPED)
        .judge(code, isOutOfMemory ? OUT_OF_MEMORY : null, ranMillis);
  }

  private static boolean isRunning(JsonNode state) {
    return state.path("Running").asBoolean(false);
  }

  private static Instant time(JsonNode state, String field) {
    return Instant.parse(state.path(field).asString());
  }

  @Override
  public RunningCommand execute(ExecRequest request) throws IOException, InterruptedException {
    return DockerCommand.start(engine, id, request);
  }

  @Override
  public void stop() throws InterruptedException {
    stop(patience);
  }

  @Override
  public void stop(Duration timeout) throws InterruptedException {
    if (!mayRun()) {
      return; // It has ended before any signal.
    }
    isStopped = true;
    // A container that may still run must not be reported as stopped, so the kill is not given up.
    if (!stopGracefully(timeout)) {
      boolean _ = engine.insist(() -> end("kill", Duration.ZERO), this::isStuckAlone);
    }
  }

  private boolean isStuckAlone() throws InterruptedException {
    boolean isAlone = excuse.holds();
    if (isAlone) {
      stuck.complete(true);
    }
    return isAlone;
  }

  private boolean mayRun() throws InterruptedException {
    for (int failures = 0; failures < FAILURES_MAX; failures = countFailure(failures)) {
      try {
        return engine.find(path("json")).filter(each -> isRunning(each.path("State"))).isPresent();
      } catch (Engine.Refused refused) {
        Engine.pause(refused);
      }
    }
    return true;
  }

  private boolean stopGracefully(Duration timeout) throws InterruptedException {
    for (int failures = 0; failures < FAILURES_MAX; failures = countFailure(failures)) {
      try {
        return end("stop?t=" + timeout.toSeconds(), timeout);
      } catch (Engine.Refused refused) {
        Engine.pause(refused);
      }
    }
    return false;
  }

  /** Returns true once the engine confirms that the container does not run. */
  private boolean end(String call, Duration timeout) throws Engine.Refused, InterruptedException {
    Request request = Request.builder().method(Request.Method.POST).path(path(call)).build();
    try {
      return engine.send(request, timeout.plus(engine.callMax()), _ -> true);
    } catch (Engine.Refused refused) {
      if (refused.is(Engine.NOT_FOUND) || (refused.is(Engine.CONFLICT) && !mayRun())) {
        return true;
      }
      throw refused;
    }
  }
}
