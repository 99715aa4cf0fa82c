package dev.ordinal.testkit.machine;

import com.google.common.base.Suppliers;
import dev.ordinal.agent.Agent;
import dev.ordinal.agent.Identity;
import dev.ordinal.agent.life.ContainerStart;
import dev.ordinal.agent.output.SimulatedOutput;
import dev.ordinal.agent.output.TaskOutput;
import dev.ordinal.agent.runtime.CachedImages;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.Follower;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.runtime.SimulatedStarts;
import dev.ordinal.agent.runtime.TaskSandbox;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.testkit.loop.SimulatedProcess;
import dev.ordinal.testkit.loop.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The container engine of one machine. As with Docker, containers outlive their agent, and stay
 * after their exit until an agent deletes them. It refuses nothing, so that the rules see all.
 */
public final class SimulatedEngine implements ContainerRuntime {

  private final SimulatedProcess world;
  private final String name;
  private final Agent.Machine machine;
  private final Function<String, Script> scripts;
  private final Consumer<ContainerEvent> observer;
  private final Identity identity;
  private final SimulatedMounts mounts;
  private final SimulatedStarts starts = new SimulatedStarts();
  private final TaskOutput output = new SimulatedOutput();
  private final List<String> pulls = new ArrayList<>();
  private final List<Defect> defects = new ArrayList<>();
  private final List<String> brokenGpus = new ArrayList<>();
  private final SimulatedGpus gpus = new SimulatedGpus(this);
  private boolean isShuttingDown;

  /** Completes when a defect ends. */
  private CompletableFuture<Boolean> mended = new CompletableFuture<>();

  /** The latest run of each container, by the ARN of its task and by its name. */
  private final SortedMap<String, Map<String, SimulatedContainer>> containers = new TreeMap<>();

  /**
   * Creates an engine without containers.
   *
   * @param scripts by the ID of a task
   */
  public SimulatedEngine(
      SimulatedProcess world,
      String name,
      Agent.Machine machine,
      Identity identity,
      Function<String, Script> scripts,
      Consumer<ContainerEvent> observer) {
    this.world = world;
    this.name = name;
    this.machine = machine;
    this.identity = identity;
    this.mounts = new SimulatedMounts(world, machine);
    this.scripts = scripts;
    this.observer = observer;
  }

  /** A fault of all containers of a machine. */
  public enum Defect {
    FAILS_PULLS,
    FAILS_STARTS,
    HANGS_IN_GPU_CHECKS,
    HANGS_IN_STARTS,
    IGNORES_SIGNALS,
    IS_DOWN,
    LACKS_SPACE,
    /** Pulls are refused, and all images are cached. */
    LACKS_LOGIN
  }

  /** Gives it a defect, and returns what takes that back. */
  public Runnable impair(Defect defect) {
    defects.add(defect);
    return () -> {
      defects.remove(defect);
      mended.complete(true);
      mended = new CompletableFuture<>();
    };
  }

  /** Makes every start with this GPU fail, and returns what takes that back. */
  public Runnable breakGpu(String id) {
    brokenGpus.add(id);
    return () -> brokenGpus.remove(id);
  }

  public SimulatedGpus gpus() {
    return gpus;
  }

  @Override
  public Optional<String> tryStart(Optional<String> gpu) throws InterruptedException {
    return obstacle(gpu.stream().toList());
  }

  /** Waits until it can answer, and returns why no container with these GPUs starts. */
  private Optional<String> obstacle(List<String> gpus) throws InterruptedException {
    awaitEndOf(Defect.IS_DOWN, Defect.HANGS_IN_STARTS);
    if (has(Defect.FAILS_STARTS)) {
      return Optional.of("CannotStartContainerError: the engine has a simulated fault");
    } else if (has(Defect.LACKS_SPACE)) {
      return Optional.of("CannotCreateContainerError: no space left on device");
    }
    return gpus.stream()
        .filter(brokenGpus::contains)
        .findFirst()
        .map(id -> "CannotStartContainerError: GPU %s has a simulated fault".formatted(id));
  }

  /** Waits until it has none of these defects. */
  void awaitEndOf(Defect... blocking) throws InterruptedException {
    while (Stream.of(blocking).anyMatch(this::has)) {
      world.await(mended);
    }
  }

  @Override
  public Optional<String> impairment() {
    return has(Defect.IS_DOWN)
        ? Optional.of("the engine does not answer")
        : Optional.of("the disk is full").filter(_ -> has(Defect.LACKS_SPACE));
  }

  @Override
  public boolean outlivesAgent() {
    return true;
  }

  @Override
  public boolean isShuttingDown() {
    return isShuttingDown;
  }

  public void setShuttingDown(boolean is) {
    isShuttingDown = is;
  }

  boolean has(Defect defect) {
    return defects.contains(defect);
  }

  public SimulatedMounts mounts() {
    return mounts;
  }

  @Override
  public Optional<Follower> follower() {
    return mounts.follower();
  }

  public String name() {
    return name;
  }

  public Agent.Machine machine() {
    return machine;
  }

  /** What the agents of this machine keep on its disk. */
  public Identity identity() {
    return identity;
  }

  /** The ID of its instance; empty: it has not registered yet. */
  public Optional<String> instanceId() {
    return identity.read().map(arn -> Realm.name(Realm.Kind.CONTAINER_INSTANCE, arn));
  }

  public List<SimulatedContainer> running() {
    return containers.values().stream()
        .flatMap(task -> task.values().stream())
        .filter(each -> !each.hasExited())
        .toList();
  }

  /** Whether an agent waits for an image of the task with this ARN. */
  public boolean isPulling(String task) {
    return pulls.contains(task);
  }

  Host host() {
    return world;
  }

  Timer after(Duration time, Runnable action) {
    return world.at(world.clock().instant().plus(time), action);
  }

  void tell(ContainerEvent.Kind kind, SimulatedContainer container) {
    observer.accept(new ContainerEvent(kind, container));
  }

  @Override
  public List<Attribute> capabilities() {
    List<Attribute> all = new ArrayList<>(Capabilities.ofDocker());
    all.add(Attribute.of(Capabilities.OS_TYPE, "linux"));
    all.add(Attribute.of(Capabilities.SERVER_CHECKS, null));
    all.add(Capabilities.architecture("amd64"));
    return all;
  }

  @Override
  public TaskSandbox sandbox(PayloadMessage.OfTask task) {
    return new Sandbox(task);
  }

  @Override
  public TaskOutput output() {
    return output;
  }

  @Override
  public void forget(String task) {
    containers.getOrDefault(task, Map.of()).values().forEach(SimulatedContainer::kill);
    containers.remove(task);
  }

  /** Kills the containers of a task and keeps them. It always succeeds. */
  public boolean kill(PayloadMessage.OfTask task) {
    containers.getOrDefault(task.arn(), Map.of()).values().forEach(SimulatedContainer::kill);
    return true;
  }

  @Override
  public Set<String> keptTasks() {
    return new TreeSet<>(containers.keySet());
  }

  @Override
  public Set<String> ownTasks() {
    return keptTasks();
  }

  @Override
  public void close() {}

  private final class Sandbox implements TaskSandbox {
    private final PayloadMessage.OfTask task;
    private final Supplier<Script> script;

    Sandbox(PayloadMessage.OfTask task) {
      this.task = task;
      this.script = Suppliers.memoize(() -> scripts.apply(Realm.name(Realm.Kind.TASK, task.arn())));
    }

    @Override
    public Optional<RunningContainer> find(PayloadMessage.OfContainer container)
        throws InterruptedException {
      awaitEndOf(Defect.IS_DOWN);
      return Optional.ofNullable(
          containers.getOrDefault(task.arn(), Map.of()).get(container.name()));
    }

    @Override
    public Optional<String> pull(PayloadMessage.OfContainer container)
        throws StartFailed, InterruptedException {
      Duration time = script.get().startTime();
      if (time.isPositive()) {
        CompletableFuture<Boolean> pulled = new CompletableFuture<>();
        after(time, () -> pulled.complete(true));
        pulls.add(task.arn());
        try {
          world.await(pulled);
        } finally {
          pulls.remove(task.arn());
        }
      }
      if (has(Defect.FAILS_PULLS)) {
        throw new StartFailed(
            "CannotPullContainerError: connection refused", MachineFault.REGISTRY);
      }
      return has(Defect.LACKS_LOGIN)
          ? Optional.of(CachedImages.of(task).fallBack("unauthorized", null))
          : Optional.empty();
    }

    @Override
    public RunningContainer start(PayloadMessage.OfContainer container)
        throws StartFailed, InterruptedException {
      Optional<String> obstacle = obstacle(task.gpuIds(container.name()));
      if (obstacle.isPresent()) {
        throw new StartFailed(obstacle.get());
      }
      Script own =
          container.essential() ? script.get() : script.get().with(fateOfHelper(container));
      if (own.fate() instanceof Script.FailsToStart(String reason)) {
        throw new StartFailed("CannotStartContainerError: " + reason);
      }
      SimulatedMounts.Held held = mounts.hold(task);
      ContainerStart start = starts.start(task, container, world.clock().millis());
      SimulatedContainer run =
          new SimulatedContainer(SimulatedEngine.this, task, container, start, own);
      containers.computeIfAbsent(task.arn(), _ -> new TreeMap<>()).put(container.name(), run);
      run.begin(held);
      gpus.strike(run);
      return run;
    }

    /** A container that is not essential ends only if another one waits for that. */
    private Script.Fate fateOfHelper(PayloadMessage.OfContainer helper) {
      boolean isAwaited =
          task.containers().stream()
              .flatMap(other -> other.dependsOn().stream())
              .filter(need -> helper.name().equals(need.containerName()))
              .anyMatch(need ->
                  List.of("COMPLETE", "SUCCESS").contains(String.valueOf(need.condition())));
      return isAwaited ? new Script.Exits(Duration.ZERO, 0) : new Script.Endless();
    }
  }
}
