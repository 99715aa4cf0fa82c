package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.google.common.base.Suppliers;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Runs containers in the Docker engine of {@code DOCKER_HOST}, or of this machine. They outlive
 * this process; the next agent finds them by their names.
 */
public final class DockerRuntime implements ContainerRuntime {
  /** The label that tells the containers of agents apart that share an engine. */
  static final String OWNER = "ordinal.agent-folder";

  private static final Logger LOG = LoggerFactory.getLogger(DockerRuntime.class);

  private final Engine engine;
  private final DockerNetworks networks;
  private final DirectoryFollower follower;
  private final Duration patience;
  private final DockerImages images;
  private final OutputStore output;
  private final RoleFiles roles;
  private final Path folder;
  private final boolean hasGpus;
  private final TrialExcuse excuse = new TrialExcuse(this);
  private final HostCheck check = new HostCheck(this);
  private final OpenFiles openFiles = new OpenFiles(() -> OpenFiles.ofTrial(this));

  /** The names of the containers of trials that are under way. */
  private final Set<String> trials = ConcurrentHashMap.newKeySet();

  private final Supplier<CgroupParent> cgroupParent =
      Suppliers.memoize(() -> CgroupParent.of(EngineSettings.read(), Path.of("/")));
  private volatile int offeredCpu = Integer.MAX_VALUE;
  private boolean hasCommonCgroup;

  /** The paths of all that an ended task has left, by its ARN, until it is forgotten. */
  private final Map<String, List<String>> remains = new ConcurrentHashMap<>();

  /** The engine's description of itself; null: not asked for yet. */
  private volatile @Nullable JsonNode info;

  /** Null: not looked for yet. */
  private volatile @Nullable EngineFolders folders;

  /**
   * @param network of the engine, for the network modes bridge and awsvpc; empty: its default
   * @param patience how long a container without a {@code stopTimeout} may take to stop
   * @param folder gets the file that lists the images which this instance has pulled, and the
   *     output of containers
   */
  public DockerRuntime(Optional<String> network, Duration patience, ImagePull pull, Path folder) {
    this(network, patience, pull, folder, OutputStore.in(folder));
  }

  /** The same with another place for the output, or other limits. */
  public DockerRuntime(
      Optional<String> network,
      Duration patience,
      ImagePull pull,
      Path folder,
      OutputStore output) {
    this(network, patience, pull, folder, output, false);
  }

  /** The same for an instance that may offer GPUs, which other tasks must not see. */
  public DockerRuntime(
      Optional<String> network,
      Duration patience,
      ImagePull pull,
      Path folder,
      OutputStore output,
      boolean hasGpus) {
    this(
        new Engine(),
        new Options(network, patience, pull, hasGpus, DockerImages.SILENCE_MAX),
        folder,
        output);
  }

  DockerRuntime(Engine engine, Options options, Path folder, OutputStore output) {
    this.engine = engine;
    this.hasGpus = options.hasGpus();
    this.output = output;
    this.folder = folder;
    this.roles = new RoleFiles(folder.resolve("roles"), true);
    this.networks = new DockerNetworks(engine, options.network());
    this.patience = options.patience();
    this.images =
        new DockerImages(
            engine,
            DockerLogins.ofThisUser(),
            options.pull(),
            folder.resolve("images"),
            options.pullSilenceMax());
    this.follower = new DirectoryFollower(this, folder);
  }

  /** How it runs containers. */
  record Options(
      Optional<String> network,
      Duration patience,
      ImagePull pull,
      boolean hasGpus,
      Duration pullSilenceMax) {}

  @Override
  public Optional<DirectoryFollower> directory() {
    return Optional.of(follower);
  }

  @Override
  public Optional<HostCheck> hostCheck() {
    return Optional.of(check);
  }

  @Override
  public void offer(int cpu) {
    offeredCpu = cpu;
  }

  @Override
  public boolean outlivesAgent() {
    return true;
  }

  @Override
  public boolean isShuttingDown() throws InterruptedException {
    return engine.isLocal() && Boot.isEnding();
  }

  @Override
  public List<Attribute> capabilities() throws InterruptedException {
    List<Attribute> capabilities = new ArrayList<>(Capabilities.ofDocker());
    capabilities.add(Attribute.of(Capabilities.DIRECTORY, null));
    capabilities.add(Attribute.of(Capabilities.TEAM_NAMES, null));
    if (isHere() && networks().isReachable()) {
      capabilities.add(Attribute.of(Capabilities.SERVER_CHECKS, null));
    }
    if (cgroups().isEmpty()) {
      LOG.atWarn()
          .log(
              "the size of a task limits each of its containers, but not their sum;"
                  + " for that, run the agent as root on the machine of the engine");
      capabilities.removeIf(each -> each.name().equals(Capabilities.TASK_LIMITS));
    }
    if (!isHere()) {
      capabilities.removeIf(each -> each.name().equals(Capabilities.TASK_ROLE));
    }
    if (!DockerSandboxes.arePossibleIn(info())) {
      capabilities.removeIf(each -> each.name().equals(Capabilities.SANDBOX));
    }
    DockerSandboxes.runtimesOf(info()).forEach(capabilities::add);
    for (JsonNode plugin : info().path("Plugins").path("Volume")) {
      capabilities.add(Attribute.of(Capabilities.volumeDriver(driver(plugin.asString())), null));
    }
    return Platform.withHost(
        info().path("Name").asString(""),
        Platform.of(info().path("OSType").asString("linux"), architecture(), capabilities));
  }

  @Override
  public Optional<String> engineVersion() throws InterruptedException {
    return info().path("ServerVersion").stringValueOpt();
  }

  @Override
  public Optional<String> tryStart(Optional<String> gpu) throws InterruptedException {
    return new DockerTrial(this).run(gpu);
  }

  @Override
  public Optional<String> impairment() throws InterruptedException {
    Optional<String> failure = engine.check().or(() -> DiskSpace.obstacleToWriting(folder));
    return failure.isPresent() ? failure : folders().impairment();
  }

  @Override
  public void reclaimDisk() throws InterruptedException {
    images.reclaim(folders()::isShortForImages);
  }

  private EngineFolders folders() throws InterruptedException {
    EngineFolders known = folders;
    if (known == null) {
      known = isHere() ? EngineFolders.of(info(), Path.of("/")) : EngineFolders.UNSEEN;
      folders = known;
    }
    return known;
  }

  boolean hasGpus() {
    return hasGpus;
  }

  /** Definitions name a plugin without its tag. */
  static String driver(String plugin) {
    return plugin.split(":", 2)[0];
  }

  @Override
  public TaskSandbox sandbox(PayloadMessage.OfTask task) {
    return new DockerSandbox(task, this);
  }

  /** Notes that an ended task has left only these containers, which spares a search. */
  void leaves(String task, List<String> paths) {
    remains.put(task, paths);
  }

  /** Also removes the anonymous volumes of the task's images. */
  @Override
  public void forget(String task) throws InterruptedException {
    roles.release(task);
    List<String> known = remains.remove(task);
    if (known == null) {
      searchAndRemove(task);
      return;
    }
    for (String path : known) {
      engine.delete(path + "?force=true&v=true");
    }
  }

  /**
   * Only its containers lead a later search to a task, so they stay until its volumes are known.
   */
  private void searchAndRemove(String task) throws InterruptedException {
    JsonNode containers = containers(EcsLabels.TASK + "=" + task);
    String filters = Engine.filters(Map.of("name", List.of(ContainerSettings.id(task))));
    Optional<JsonNode> listed = engine.tryFind("/volumes?" + filters);
    for (JsonNode container : containers) {
      String path = "/containers/" + container.path("Id").asString();
      if (listed.isPresent()) {
        engine.delete(path + "?force=true&v=true");
      } else {
        Optional<String> _ = engine.attempt(Method.POST, path + "/kill");
      }
    }
    for (JsonNode volume : listed.orElse(MissingNode.getInstance()).path("Volumes")) {
      String name = volume.path("Name").asString();
      if (ContainerShape.isOf(task, name)) {
        engine.delete("/volumes/" + Engine.escape(name));
      }
    }
  }

  @Override
  public void evict(String task) throws InterruptedException {
    forget(task);
    removeCgroup(task, cgroups());
  }

  /** Removes the task's cgroup, if it has one. Its containers must have ended. */
  static void removeCgroup(String task, Optional<TaskCgroups> cgroups) throws InterruptedException {
    try {
      if (cgroups.isPresent()) {
        cgroups.get().remove(ContainerSettings.id(task));
      }
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("task", task).setCause(e).log("a cgroup cannot be removed");
    }
  }

  @Override
  public Set<String> keptTasks() throws InterruptedException {
    return tasksWith(EcsLabels.TASK);
  }

  @Override
  public Set<String> ownTasks() throws InterruptedException {
    return tasksWith(OWNER + "=" + owner());
  }

  String owner() {
    return folder.toAbsolutePath().normalize().toString();
  }

  private Set<String> tasksWith(String label) throws InterruptedException {
    Set<String> tasks = new TreeSet<>();
    for (JsonNode container : containers(label)) {
      tasks.add(container.path("Labels").path(EcsLabels.TASK).asString());
    }
    return tasks;
  }

  @Override
  public void sweep(Instant now) throws InterruptedException {
    openFiles.refresh();
    new DockerTrial(this).sweep(now);
    images.sweep(now);
  }

  JsonNode containers(String label) throws InterruptedException {
    return engine.list(
        "/containers/json?all=true&" + Engine.filters(Map.of("label", List.of(label))));
  }

  @Override
  public Optional<RoleFiles> roleFiles() {
    return Optional.of(roles);
  }

  RoleFiles roles() {
    return roles;
  }

  @Override
  public OutputStore output() {
    return output;
  }

  Engine engine() {
    return engine;
  }

  /** Keeps one stuck container from impairing the instance. */
  Insistence.Excuse excuse() {
    return excuse;
  }

  OpenFiles openFiles() {
    return openFiles;
  }

  DockerImages images() {
    return images;
  }

  DockerNetworks networks() {
    return networks;
  }

  Duration patience() {
    return patience;
  }

  String architecture() throws InterruptedException {
    return info().path("Architecture").asString("");
  }

  /** Empty: the agent cannot limit a task as a whole. */
  Optional<TaskCgroups> cgroups() throws InterruptedException {
    if (!isHere()) {
      return Optional.empty();
    }
    String driver = info().path("CgroupDriver").asString("");
    CgroupParent parent = cgroupParent.get();
    return TaskCgroups.of(
        driver,
        driver.equals("systemd") ? parent.configured() : parent.resolved(),
        CgroupCounters.ROOT);
  }

  /** Makes the cgroup of all tasks, once. */
  synchronized void prepareCgroups() throws IOException, InterruptedException {
    if (!hasCommonCgroup) {
      cgroups()
          .orElseThrow()
          .prepare(Math.min(offeredCpu, info().path("NCPU").asLong(1) * TaskCgroups.UNITS_A_CORE));
      hasCommonCgroup = true;
    }
  }

  Set<String> trials() {
    return trials;
  }

  /** Whether the engine runs on the agent's machine, and not in a virtual or remote one. */
  boolean isHere() throws InterruptedException {
    return engine.isLocal()
        && info().path("KernelVersion").asString("").equals(System.getProperty("os.version"));
  }

  /** The time by the engine's clock. */
  Instant now() throws InterruptedException {
    return isHere()
        ? Instant.now()
        : Instant.parse(engine.list("/info").path("SystemTime").asString());
  }

  JsonNode info() throws InterruptedException {
    JsonNode known = info;
    if (known == null) {
      known = engine.list("/info");
      info = known;
    }
    return known;
  }

  /** Leaves containers running. */
  @Override
  public void close() {
    follower.close();
    new DockerTrial(this).removeUnfinished();
    output.close();
    engine.close();
  }
}
