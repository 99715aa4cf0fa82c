package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import dev.ordinal.agent.gpu.GpuInventory;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** One task in Docker. All its state is in the engine, so any later agent can continue it. */
final class DockerSandbox implements TaskSandbox {
  private final PayloadMessage.OfTask task;
  private final DockerRuntime runtime;
  private final Engine engine;
  private volatile GpuInventory gpus = GpuInventory.SILENT;
  private final DockerVolumes volumes;
  private volatile boolean hasNetwork;

  private boolean hasPort;
  private boolean hasCgroup;
  private volatile boolean hasPause;

  /** Whether this agent has started a container, so that it knows the whole task. */
  private volatile boolean hasStarted;

  private volatile Optional<CgroupCounters> cgroup = Optional.empty();

  /** Whether a container is outside the task's cgroup, as after a change of Docker's settings. */
  private volatile boolean hasStrayContainer;

  DockerSandbox(PayloadMessage.OfTask task, DockerRuntime runtime) {
    this.task = task;
    this.runtime = runtime;
    this.engine = runtime.engine();
    this.volumes = new DockerVolumes(task);
    this.hasPause = ContainerShape.needsPause(task);
  }

  /** The path of a container of a task in the Docker API. */
  static String path(PayloadMessage.OfTask task, String container) {
    return "/containers/" + Engine.escape(ContainerShape.name(task, container));
  }

  @Override
  public Optional<RunningContainer> find(PayloadMessage.OfContainer container)
      throws InterruptedException {
    if (task.ordinalLaunch() != null && task.ordinalLaunch().enableExecuteCommand()) {
      killCommands(container);
    }
    Optional<RunningContainer> found = started(container);
    if (found.isPresent() && runtime.directory().isPresent()) {
      runtime.directory().get().sources().noteStart(task, true);
    }
    return found;
  }

  /** Kills the commands that have lost their callers with an earlier agent. */
  private void killCommands(PayloadMessage.OfContainer container) throws InterruptedException {
    Optional<JsonNode> found = inspect(container);
    if (found.isPresent() && !found.get().path("ExecIDs").isEmpty()) {
      DockerCommandKiller.killAll(engine, found.get().path("Id").asString());
    }
  }

  /** Without the answer, the task can neither start nor be taken over and stopped. */
  private Optional<JsonNode> inspect(PayloadMessage.OfContainer container)
      throws InterruptedException {
    return inspect(container.name());
  }

  private Optional<JsonNode> inspect(String container) throws InterruptedException {
    return engine.insist(() -> engine.find(path(task, container) + "/json"), runtime.excuse());
  }

  private Optional<RunningContainer> started(PayloadMessage.OfContainer container)
      throws InterruptedException {
    Optional<JsonNode> found =
        inspect(container)
            .filter(each -> !each.path("State").path("Status").asString("").equals("created"));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    String id = ContainerSettings.id(task.arn());
    if (ContainerShape.hasJoinedPause(found.get())) {
      hasPause = true;
    }
    String parent = found.get().at("/HostConfig/CgroupParent").asString("");
    runtime
        .cgroups()
        .filter(each -> each.parent(id).equals(parent))
        .ifPresentOrElse(
            each -> cgroup = Optional.of(each.counters(id)), () -> hasStrayContainer = true);
    listAliases(container, found.get());
    return Optional.of(
        new DockerContainer(new ContainerSettings(task, container), found.get(), runtime));
  }

  /** A container with its own {@code dnsServers} has no aliases. */
  private void listAliases(PayloadMessage.OfContainer container, JsonNode described)
      throws InterruptedException {
    String resolver = task.provisions().resolver();
    Path file = Path.of(described.path("HostsPath").asString("")).normalize();
    // A task may mount any file in the place of the engine's.
    boolean isOfEngine =
        file.startsWith(Path.of(runtime.info().path("DockerRootDir").asString("/"), "containers"));
    List<ContainerSettings> users =
        ContainerShape.sharesNetwork(task)
            ? ContainerSettings.of(task)
            : List.of(new ContainerSettings(task, container));
    if (resolver != null
        && isOfEngine
        && users.stream().allMatch(each -> each.hostConfig().path("Dns").isEmpty())) {
      runtime.directory().orElseThrow().hostsFiles().add(task.arn(), file, resolver);
    }
  }

  @Override
  public Optional<String> pull(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    return runtime
        .images()
        .provide(task.arn(), container, digest(container), CachedImages.of(task));
  }

  @Override
  public void describeGpus(GpuInventory found) {
    gpus = found;
  }

  private Optional<String> digest(PayloadMessage.OfContainer container) {
    return Optional.ofNullable(task.provisions().digests().get(container.name()));
  }

  @Override
  public RunningContainer start(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    ContainerShape shape = prepare();
    try {
      ObjectNode request =
          shape.of(runtime.roles().equip(task, container), volumes.provide(container, engine));
      mountRole(request);
      request.put("Image", runtime.images().choose(container.image(), digest(container)));
      new GpuVariables(task.gpuIds(container.name()), runtime.hasGpus()).setIn(request);
      FrameworkDefaults.setIn(
          request, gpus.hasUnifiedMemory(task.gpuIds(container.name())), engine);
      runtime.openFiles().setIn(request);
      if (task.sandbox().isPresent()) {
        DockerSandboxes.boundVolumes(request, container, task.sandbox().get(), engine);
      }
      run(container.name(), DockerLogLimits.apply(request, runtime.info()));
    } catch (Engine.Refused refused) {
      throw new StartFailed(
          "CannotCreateVolumeError: " + refused.getMessage(),
          refused.isUnanswered() ? MachineFault.MISMATCH : null);
    }
    hasStarted = true;
    runtime.directory().orElseThrow().sources().noteStart(task, false);
    return started(container).orElseThrow(() -> StartFailed.here("it was removed as it started"));
  }

  /** It is no {@code Bind}, for which Docker would create an empty folder on another machine. */
  private void mountRole(ObjectNode request) {
    task.role()
        .flatMap(_ -> runtime.roles().folder(task.arn()))
        .ifPresent(folder ->
            request
                .withArray("/HostConfig/Mounts")
                .addObject()
                .put("Type", "bind")
                .put("Source", folder.toString())
                .put("Target", RoleFiles.IN_CONTAINER)
                .put("ReadOnly", true));
  }

  @Override
  public Optional<Callable<Optional<String>>> trial(PayloadMessage.OfContainer container) {
    return Optional.of(() -> tryLike(container));
  }

  /** Holds the lock, because the trial may borrow the task's address. */
  private synchronized Optional<String> tryLike(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    boolean isPauseUp =
        inspect(ContainerShape.PAUSE)
            .filter(each -> each.at("/State/Running").asBoolean(false))
            .isPresent();
    Optional<String> parent =
        runtime.cgroups().filter(_ -> hasCgroup).map(TaskCgroups::commonParent);
    TrialNeeds needs =
        new TrialNeeds(
            new ContainerSettings(task, container),
            runtime.networks().provide(task),
            parent,
            isPauseUp);
    return new DockerTrial(runtime).start(needs::addTo);
  }

  /** If this fails too, the container is removed with its task. */
  @Override
  public void cancelStart(PayloadMessage.OfContainer container) throws InterruptedException {
    Optional<String> _ =
        engine.attempt(Method.DELETE, path(task, container.name()) + "?force=true&v=true");
  }

  /** Makes what the containers share, unless it is there. */
  private synchronized ContainerShape prepare() throws StartFailed, InterruptedException {
    String id = ContainerSettings.id(task.arn());
    Optional<TaskCgroups> cgroups = runtime.cgroups();
    try {
      if (cgroups.isPresent()) {
        runtime.prepareCgroups();
        cgroups.get().limit(id, ContainerShape.size(task));
        hasCgroup = true;
      }
    } catch (IOException e) {
      if (ContainerShape.size(task).isLimited()) {
        throw StartFailed.here("the cpu and memory of the task cannot be limited: " + e);
      }
      cgroups = Optional.empty(); // Its containers are measured one by one.
    }
    if (!hasNetwork) {
      var _ = awaitNetwork();
    }
    runtime.directory().orElseThrow().sources().require(task);
    volumes.provideFileSystems(engine);
    ContainerShape shape =
        new ContainerShape(
            task, runtime.networks().provide(task), cgroups.map(each -> each.parent(id)));
    if (ContainerShape.needsPause(task)) {
      runtime.images().providePause(runtime.architecture());
      run(ContainerShape.PAUSE, shape.ofPause());
    }
    if (!hasPort && task.provisions().address() != null && ContainerShape.hasPorts(task)) {
      // An audit sets up the task's port on the bridge, so that it can reach itself by an alias.
      runtime.directory().orElseThrow().awaitAudit(task.provisions());
      hasPort = true;
    }
    return shape;
  }

  /** Returns the task's Docker network. That comes first, because the firewall names its device. */
  private Optional<DockerNetworks.Found> awaitNetwork() throws StartFailed, InterruptedException {
    Optional<DockerNetworks.Found> found = runtime.networks().find(task);
    boolean mayBeNew =
        runtime
            .directory()
            .orElseThrow()
            .awaitNetwork(task.provisions(), found.map(DockerNetworks.Found::id));
    hasNetwork = true;
    return mayBeNew ? runtime.networks().find(task) : found;
  }

  /** Creates the container unless it exists, and starts it unless it runs. */
  private void run(String container, ObjectNode request) throws StartFailed, InterruptedException {
    String name = Engine.escape(ContainerShape.name(task, container));
    try {
      request
          .withObjectProperty("Labels")
          .put(DockerRuntime.OWNER, runtime.owner())
          .put(Boot.LABEL, Boot.ID);
      JsonNode _ = engine.post("/containers/create?name=" + name, request);
    } catch (Engine.Refused refused) {
      // The engine may find another fault before it notices that the container exists.
      if (!refused.is(Engine.CONFLICT) && inspect(container).isEmpty()) {
        throw new StartFailed(
            "CannotCreateContainerError: " + LogErrors.ofCreate(refused, request, engine));
      }
    }
    try {
      JsonNode _ = engine.call(Method.POST, path(task, container) + "/start");
    } catch (Engine.Refused refused) {
      String cause = LogErrors.ofStart(refused, request);
      throw isOfForeignPort(cause, request) ? StartFailed.here(cause) : StartFailed.because(cause);
    }
  }

  /** A trial has no port, so only the engine's words tell. They quote nothing at their end. */
  private boolean isOfForeignPort(String cause, ObjectNode request) {
    List<String> fixed =
        ContainerSettings.of(task).stream()
            .flatMap(each -> each.ports().stream())
            .filter(port -> port.hostPort() != 0)
            .map(port -> port.hostPort() + "/" + port.protocol())
            .toList();
    return request.path("HostConfig").has("PortBindings")
        && Set.copyOf(fixed).size() == fixed.size()
        && (cause.endsWith("address already in use")
            || cause.endsWith("port is already allocated"));
  }

  @Override
  public Optional<InetAddress> hostAddress() throws StartFailed, InterruptedException {
    if (!runtime.isHere()) {
      return Optional.empty();
    }
    // A task that is taken over has its network, and its stop must not wait.
    boolean isNew =
        task.lastStatus() == TaskStatus.PENDING && task.desiredStatus() == TaskStatus.RUNNING;
    Optional<DockerNetworks.Found> network =
        isNew && !hasNetwork ? awaitNetwork() : runtime.networks().find(task);
    return switch (ContainerSettings.of(task).getFirst().networkMode()) {
      case ContainerSettings.HOST -> Optional.of(InetAddress.getLoopbackAddress());
      case ContainerSettings.BRIDGE, ContainerSettings.AWSVPC ->
          network.flatMap(DockerNetworks.Found::gateway);
      default -> Optional.empty();
    };
  }

  @Override
  public Optional<ContainerFacts> describe(PayloadMessage.OfContainer container)
      throws InterruptedException {
    Optional<JsonNode> own = engine.inspectRunning(path(task, container.name()) + "/json");
    Optional<JsonNode> owner =
        ContainerShape.sharesNetwork(task) && hasPause
            ? engine.inspectRunning(path(task, ContainerShape.PAUSE) + "/json")
            : own;
    JsonNode network = owner.orElse(MissingNode.getInstance()).path("NetworkSettings");
    return own.map(
        each -> new DockerFacts(new ContainerSettings(task, container), each, network).facts());
  }

  /** Takes a second or two, as the engine measures twice. */
  @Override
  public Optional<JsonNode> stats(PayloadMessage.OfContainer container)
      throws InterruptedException {
    return engine
        .tryFind(path(task, container.name()) + "/stats?stream=false")
        .filter(stats -> !stats.path("memory_stats").isEmpty());
  }

  @Override
  public Optional<UseCounters> counters() {
    // An agent in a container may see another cgroup of that name, which is empty.
    return cgroup
        .flatMap(CgroupCounters::tryRead)
        .filter(read -> !hasStrayContainer && read.cpuNanos() > 0);
  }

  @Override
  public void release() throws InterruptedException {
    if (hasPause) {
      // It holds the task's address, which the last report frees for others.
      engine.deleteInsistently(path(task, ContainerShape.PAUSE) + "?force=true", runtime.excuse());
    }
    DockerRuntime.removeCgroup(task.arn(), runtime.cgroups());
    runtime.images().release(task.arn());
    runtime.roles().release(task.arn());
    runtime.directory().orElseThrow().hostsFiles().remove(task.arn());
    if (hasStarted && !hasPause && task.volumes().isEmpty()) {
      runtime.leaves(
          task.arn(), task.containers().stream().map(each -> path(task, each.name())).toList());
    }
  }
}
