package dev.ordinal.agent.runtime;

import com.google.common.base.Strings;
import dev.ordinal.agent.gpu.GpuInventory;
import dev.ordinal.agent.output.PrivateFolders;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.agent.runtime.ProcessLauncher.Launched;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.placement.ImageRules;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** The processes of one task. Each container has a folder, and keeps its ports over restarts. */
final class ProcessSandbox implements TaskSandbox {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessSandbox.class);
  private static final List<String> WAIT = List.of("sleep", "2147483647");

  private final PayloadMessage.OfTask task;
  private final Path folder;
  private final ProcessRuntime runtime;
  private final HostPorts ports = new HostPorts();
  private volatile GpuInventory gpus = GpuInventory.SILENT;

  /** By the container's name. */
  private final Map<String, List<NetworkBinding>> bindings = new HashMap<>();

  /** The latest start of each container, by name. */
  private final Map<String, ProcessContainer> started = new HashMap<>();

  ProcessSandbox(PayloadMessage.OfTask task, Path folder, ProcessRuntime runtime) {
    this.task = task;
    this.folder = folder;
    this.runtime = runtime;
  }

  /** Kills the processes of an earlier agent, if any are left: nobody could learn their exit. */
  @Override
  public Optional<RunningContainer> find(PayloadMessage.OfContainer container)
      throws InterruptedException {
    Path home = folder.resolve(container.name());
    if (!Files.exists(home)) {
      return Optional.empty();
    }
    try {
      List<ProcessTag> killed = ProcessFamily.killNoted(home);
      if (!task.gpuIds(container.name()).isEmpty()) {
        LastProcesses.await(killed);
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the record of an earlier agent cannot be read");
    }
    return Optional.of(new VanishedContainer());
  }

  /** Refuses a container that needs its image, if a scheduler has placed it here anyway. */
  @Override
  public Optional<String> pull(PayloadMessage.OfContainer container) throws StartFailed {
    boolean hasCommand = !command(new ContainerSettings(task, container)).isEmpty();
    if (!runtime.isStandIn()
        && ImageRules.of(task.family(), container.image(), hasCommand) == ImageNeed.REQUIRED) {
      throw StartFailed.here(
          "the container needs its image %s, and this agent runs plain processes"
              .formatted(container.image()));
    }
    return Optional.empty();
  }

  @Override
  public void describeGpus(GpuInventory found) {
    gpus = found;
  }

  private static List<String> command(ContainerSettings settings) {
    return Stream.concat(settings.entryPoint().stream(), settings.command().stream()).toList();
  }

  /** Holds the lock, as a new process may ask for its own description at once. */
  @Override
  public synchronized RunningContainer start(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    ProcessContainer running = launch(runtime.roles().equip(task, container));
    started.put(container.name(), running);
    return running;
  }

  @Override
  public Optional<InetAddress> hostAddress() {
    return Optional.of(InetAddress.getLoopbackAddress());
  }

  @Override
  public Optional<ContainerFacts> describe(PayloadMessage.OfContainer container) {
    return latest(container).map(each -> each.facts(new ContainerSettings(task, container)));
  }

  @Override
  public Optional<JsonNode> stats(PayloadMessage.OfContainer container) {
    return latest(container).flatMap(ProcessContainer::stats);
  }

  private synchronized Optional<ProcessContainer> latest(PayloadMessage.OfContainer container) {
    return Optional.ofNullable(started.get(container.name()));
  }

  private ProcessContainer launch(PayloadMessage.OfContainer container)
      throws StartFailed, InterruptedException {
    ContainerSettings settings = new ContainerSettings(task, container);
    List<String> command = command(settings);
    try {
      Path home = PrivateFolders.create(Files.createDirectories(folder).resolve(container.name()));
      // The agent's files exist before the task can take their names.
      Files.writeString(home.resolve(ProcessFamily.FILE), "");
      String id = ContainerSettings.id(task.arn());
      ProcessOutput.link(home, runtime.output().latest(id, container.name()));
      ProcessLauncher launcher =
          new ProcessLauncher(settings, home, variables(settings), runtime.tags());
      HostPorts.Given given = ports.check(bindings(settings));
      Launched main =
          launcher.launch(command.isEmpty() ? WAIT : command, ProcessBuilder.Redirect.PIPE);
      runtime.started(home, main.family());
      note(main.family(), home);
      return new ProcessContainer(
          launcher,
          main,
          new ProcessOutput(main.process(), runtime.output(), id, container.name()),
          given,
          settings,
          runtime.patience());
    } catch (IOException e) {
      throw StartFailed.because(String.valueOf(e.getMessage()));
    }
  }

  private static void note(ProcessFamily family, Path home) throws IOException {
    try {
      family.note(home);
    } catch (IOException e) {
      family.kill();
      throw e;
    }
  }

  /** In the mode awsvpc a container also learns the ports of the others, to reach them. */
  private Map<String, String> variables(ContainerSettings own) throws IOException {
    List<ContainerSettings> known = new ArrayList<>();
    if (own.networkMode().equals(ContainerSettings.AWSVPC)) {
      known.addAll(ContainerSettings.of(task));
    }
    known.add(own);
    Map<String, String> variables = new HashMap<>();
    for (ContainerSettings container : known) {
      for (NetworkBinding port : bindings(container)) {
        variables.put("PORT_" + port.containerPort(), Integer.toString(port.hostPort()));
      }
    }
    List<String> ids = task.gpuIds(own.container().name());
    variables.putAll(
        new GpuVariables(ids.stream().map(gpus::cudaName).toList(), runtime.hasGpus()).ofProcess());
    if (!ids.isEmpty()) {
      variables.putAll(
          FrameworkDefaults.ofProcess(
              own.container().environment(),
              gpus.hasUnifiedMemory(ids),
              Strings.nullToEmpty(System.getenv(FrameworkDefaults.LIBRARIES))));
    }
    return variables;
  }

  private synchronized List<NetworkBinding> bindings(ContainerSettings settings)
      throws IOException {
    List<NetworkBinding> bound = bindings.get(settings.container().name());
    if (bound == null) {
      bound = ports.bind(settings.ports());
      bindings.put(settings.container().name(), bound);
    }
    return bound;
  }

  @Override
  public synchronized void release() {
    ports.release();
    runtime.roles().release(task.arn());
    task.containers().forEach(container -> runtime.ended(folder.resolve(container.name())));
  }
}
