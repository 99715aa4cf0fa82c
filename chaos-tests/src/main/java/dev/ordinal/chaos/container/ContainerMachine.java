package dev.ordinal.chaos.container;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.NotModifiedException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HealthCheck;
import com.github.dockerjava.api.model.RestartPolicy;
import com.github.dockerjava.api.model.Volume;
import dev.ordinal.chaos.cluster.Machine;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.local.HostCommand;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/** One replica in a container, with a disk that can lose its power. */
public final class ContainerMachine implements Machine, PacketNetwork.Host, AutoCloseable {
  /** What the small profile is made for. */
  static final long MEMORY_BYTES = 512L << 20;

  /** Where a container finds its disk, and a folder of this machine for what it says. */
  private static final String DISK = "/disk";

  static final String SAID = "/said";

  /** Both outlive the container. */
  private static final String RUN = "exec /ordinal/ordinal \"$@\" >>" + SAID + "/%s 2>&1";

  private static final int STOP_SECONDS_MAX = 15;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final DockerClient engine = DockerClientFactory.instance().client();
  private final int node;
  private final Topology topology;
  private final LoopDisk disk;
  private ContainerSpec body;
  private @Nullable GenericContainer<?> container;

  /** With an empty disk, and no container yet. */
  ContainerMachine(int node, Topology topology, ContainerSpec body) {
    this.node = node;
    this.topology = topology;
    this.disk = topology.newDisk(node);
    this.body = body;
    topology.network().add(node, this);
  }

  /** Starts a process in a new container; the disk must be formatted. */
  void launch(ContainerSpec next) {
    body = next;
    GenericContainer<?> made = made(next);
    container = made;
    made.start();
    topology.network().restore(node);
  }

  private GenericContainer<?> container() {
    return Objects.requireNonNull(container, "was not launched yet");
  }

  private GenericContainer<?> made(ContainerSpec next) {
    return new GenericContainer<>(next.image())
        .withNetwork(topology.bridge())
        .withNetworkAliases(Topology.name(node))
        .withEnv(next.environment())
        .withEnv(Processors.VARIABLE, next.processors().jvmOption())
        .withCommand(
            topology.server(node, next.ip(), DISK + "/" + Topology.DATA).toArray(String[]::new))
        .withCreateContainerCmdModifier(command -> complete(command, next));
  }

  /** The engine starts it again if it ends by itself, as somebody has to. */
  private void complete(CreateContainerCmd command, ContainerSpec next) {
    command
        .withUser("0")
        .withEntrypoint("bash", "-c", RUN.formatted(output().getFileName()), "ordinal")
        .withIpv4Address(next.ip())
        .withHealthcheck(new HealthCheck().withTest(List.of("NONE")));
    Objects.requireNonNull(command.getHostConfig())
        .withBinds(
            new Bind(topology.disk(node).toString(), new Volume(DISK)),
            new Bind(topology.said().toString(), new Volume(SAID)))
        .withMemory(MEMORY_BYTES)
        .withMemorySwap(MEMORY_BYTES)
        .withRestartPolicy(RestartPolicy.unlessStoppedRestart());
  }

  @Override
  public int node() {
    return node;
  }

  @Override
  public String ip() {
    return body.ip();
  }

  ContainerSpec body() {
    return body;
  }

  String id() {
    return container().getContainerId();
  }

  private ContainerState state() {
    return engine.inspectContainerCmd(id()).exec().getState();
  }

  @Override
  public boolean isRunning() {
    return Boolean.TRUE.equals(state().getRunning());
  }

  @Override
  public long pid() {
    Long pid = state().getPidLong();
    return pid == null ? 0 : pid;
  }

  @Override
  public void start() {
    if (isRunning()) {
      throw new IllegalStateException("replica %d runs already".formatted(node));
    }
    disk.restorePower();
    engine.startContainerCmd(id()).exec();
    topology.network().restore(node);
  }

  /** After it ended several times, the engine lets minutes pass before it starts it again. */
  void startIfItWaits() {
    if (pid() == 0) {
      kill();
      start();
    }
  }

  /** The engine takes a while, in which the replica could say more; so its process ends first. */
  @Override
  public void kill() {
    ProcessHandle.of(pid()).ifPresent(ProcessHandle::destroyForcibly);
    try {
      engine.killContainerCmd(id()).exec();
    } catch (ConflictException ended) {
      // The engine may be about to start it again.
    }
    stop(0);
  }

  @Override
  public void stop() {
    stop(STOP_SECONDS_MAX);
  }

  private void stop(int seconds) {
    try {
      engine.stopContainerCmd(id()).withTimeout(seconds).exec();
    } catch (NotModifiedException stopped) {
      // That is what was wanted.
    }
    awaitEnd();
  }

  private void awaitEnd() {
    await("replica %d to end".formatted(node)).atMost(PATIENCE).until(() -> !isRunning());
  }

  @Override
  public void pause() {
    engine.pauseContainerCmd(id()).exec();
  }

  @Override
  public void resume() {
    engine.unpauseContainerCmd(id()).exec();
  }

  /** Its disk loses power, and forgets what was not synced. The process has to be killed now. */
  void cutPower() throws IOException {
    boolean _ = Files.deleteIfExists(unsynced());
    Files.writeString(unsynced(), "lost with the power");
    disk.cutPower();
  }

  /** After a start that followed {@link #cutPower}: whether that was as bad as it should be. */
  boolean hasLostWhatWasNotSynced() throws IOException {
    return !Files.exists(unsynced()) || Files.size(unsynced()) == 0;
  }

  private Path unsynced() {
    return topology.disk(node).resolve("unsynced");
  }

  ContainerLimits limits() {
    return new ContainerLimits(id());
  }

  /** How many files the present process may have open. */
  void limitFiles(long count) {
    HostCommand.run("prlimit", "--pid", Long.toString(pid()), "--nofile=" + count);
  }

  /** Goes to its other address, and back the next time. */
  void move() {
    remake(
        body.at(body.ip().equals(topology.ip(node)) ? topology.otherIp(node) : topology.ip(node)));
  }

  /** Stops it, and starts it again in another container, with the disk that it had. */
  void remake(ContainerSpec next) {
    stop();
    container().stop();
    launch(next);
  }

  @Override
  public Path disk() {
    return topology.disk(node).resolve(Topology.DATA);
  }

  @Override
  public void startAnew(String cluster) {
    if (isRunning()) {
      throw new IllegalStateException("replica %d runs: its disk is in use".formatted(node));
    }
    try {
      Folders.delete(disk());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot empty " + disk(), e);
    }
    topology.formatNewcomer(node, cluster);
    start();
  }

  @Override
  public Path output() {
    return topology.said().resolve(Topology.name(node) + ".log");
  }

  @Override
  public void close() {
    try (disk) {
      if (container != null) {
        container.stop();
      }
    }
  }
}
