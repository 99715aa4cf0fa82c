package dev.ordinal.testkit.machine;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.agent.runtime.Finding;
import dev.ordinal.agent.runtime.Follower;
import dev.ordinal.agent.runtime.MountChecks;
import dev.ordinal.common.Host;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The file systems of one machine, which the agent's real checks look at. */
public final class SimulatedMounts {
  /** Followed by an ID, this names the attribute of a machine that has mounted a file system. */
  public static final String MOUNTED = "ordinal.simulated-mount.";

  private static final Duration PAUSE = Duration.ofSeconds(3);
  private static final Duration REPEAT = Duration.ofSeconds(30);
  private static final Finding DEAD = Finding.broken("transport endpoint is not connected");

  private final Host world;

  /** The machine's present mount of each file system, by ID. */
  private final SortedMap<String, Mount> mounts = new TreeMap<>();

  private Optional<Reporter> reporter = Optional.empty();

  /** One mount. A container keeps the one that it has started with. */
  private final class Mount {
    private boolean isDead;
    private Duration delay = Duration.ZERO;
    private CompletableFuture<Boolean> answers = CompletableFuture.completedFuture(true);

    Finding look() throws InterruptedException {
      world.await(answers);
      if (delay.isPositive()) {
        world.sleep(delay);
      }
      return isDead ? DEAD : Finding.of(Finding.State.MOUNTED);
    }
  }

  SimulatedMounts(Host world, Agent.Machine machine) {
    this.world = world;
    fileSystemsOf(machine).forEach(id -> mounts.put(id, new Mount()));
  }

  /** Returns the IDs of the file systems that a machine has mounted. */
  public static List<String> fileSystemsOf(Agent.Machine machine) {
    return machine.attributes().stream()
        .map(Attribute::name)
        .filter(name -> name.startsWith(MOUNTED))
        .map(name -> name.substring(MOUNTED.length()))
        .toList();
  }

  private Mount mount(String id) {
    Mount mount = mounts.get(id);
    if (mount == null) {
      throw new IllegalArgumentException(
          "the instance has no file system %s; it has %s".formatted(id, mounts.keySet()));
    }
    return mount;
  }

  /** Kills a mount for good, and returns what mounts the file system again. */
  public Runnable kill(String id) {
    mount(id).isDead = true;
    return () -> mounts.put(id, new Mount());
  }

  /** Blocks all users of a mount, and returns what takes that back. */
  public Runnable silence(String id) {
    Mount mount = mount(id);
    CompletableFuture<Boolean> answers = new CompletableFuture<>();
    CompletableFuture<Boolean> earlier = mount.answers;
    mount.answers = answers.thenCompose(_ -> earlier);
    return () -> answers.complete(true);
  }

  /** Delays each answer of a mount, and returns what takes that back. */
  public Runnable slow(String id, Duration delay) {
    Mount mount = mount(id);
    mount.delay = delay;
    return () -> mount.delay = Duration.ZERO;
  }

  /** Prepares the checks of a new agent, which end with its process. */
  public void serve(Host agent) {
    reporter = mounts.isEmpty() ? Optional.empty() : Optional.of(new Reporter(agent));
  }

  Optional<Follower> follower() {
    return reporter.map(Follower.class::cast);
  }

  /** Mounts the file systems of a task for a container. */
  Held hold(PayloadMessage.OfTask task) throws StartFailed, InterruptedException {
    SortedMap<String, Mount> held = new TreeMap<>();
    for (String id : task.provisions().fileSystems().keySet()) {
      Mount mount = mounts.get(id);
      if (mount == null || mount.look().equals(DEAD)) {
        throw new StartFailed("CannotStartContainerError: " + DEAD.why(), MachineFault.MISMATCH);
      }
      held.put(id, mount);
    }
    return new Held(task, held);
  }

  /** The mounts of one container. */
  final class Held {
    private final PayloadMessage.OfTask task;
    private final SortedMap<String, Mount> held;

    private Held(PayloadMessage.OfTask task, SortedMap<String, Mount> held) {
      this.task = task;
      this.held = held;
    }

    /** Completes when the container is not blocked on a silent server, and so can end. */
    CompletableFuture<?> unblocked() {
      return CompletableFuture.allOf(
          held.values().stream().map(each -> each.answers).toArray(CompletableFuture<?>[]::new));
    }

    Optional<MountChecks.Watch> watch() {
      List<MountChecks.Mount> all = new ArrayList<>();
      for (PayloadMessage.OfVolume volume : task.volumes()) {
        Optional.ofNullable(volume.efsVolumeConfiguration())
            .map(efs -> efs.fileSystemId())
            .filter(id -> held.get(id) != null)
            .ifPresent(id ->
                all.add(
                    new MountChecks.Mount(
                        volume.name(),
                        id,
                        Objects.requireNonNull(held.get(id))::look,
                        () -> mount(id).look())));
      }
      return reporter.map(each -> each.checks.watch(task, all));
    }
  }

  private final class Reporter implements Follower {
    private final Host agent;
    private final MountChecks checks;
    private Directory directory = Directory.EMPTY;
    private Consumer<MachineReport> manager = _ -> {};
    private MachineReport report = MachineReport.NONE;

    Reporter(Host agent) {
      this.agent = agent;
      this.checks = new MountChecks(agent, (id, _) -> mount(id).look(), () -> {});
    }

    @Override
    public void start(Supplier<Optional<String>> instance) {
      Host.Worker _ = agent.start("mounts", Thread.ofVirtual().factory(), this::run);
    }

    private void run() {
      long sentNanos = agent.nanoTime();
      try {
        while (true) {
          checks.advance(directory.settings().features().fileSystems());
          MachineReport newest = checks.addTo(MachineReport.NONE);
          if (!newest.equals(report) || agent.nanoTime() - sentNanos > REPEAT.toNanos()) {
            report = newest;
            sentNanos = agent.nanoTime();
            manager.accept(newest);
          }
          agent.sleep(PAUSE);
        }
      } catch (InterruptedException ended) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void take(Directory.Update update) {
      directory = directory.after(update);
    }

    @Override
    public void sendTo(Consumer<MachineReport> connection) {
      manager = connection;
      connection.accept(report);
    }
  }
}
