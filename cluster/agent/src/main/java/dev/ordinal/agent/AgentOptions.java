package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuOffer;
import dev.ordinal.agent.life.ShutdownTimes;
import dev.ordinal.agent.network.DirectoryFile;
import dev.ordinal.agent.output.OutputLimits;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.agent.runtime.TaskKiller;
import dev.ordinal.common.Host;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that say what an agent offers of its machine, and how it runs tasks. */
public final class AgentOptions {
  private static final int CPU_UNITS_A_CORE = 1_024;
  private static final long BYTES_A_MIB = 1 << 20;

  /** Leaves memory for everything else on the machine. */
  private static final double MEMORY_SHARE = 0.8;

  @Option(names = "--docker", description = "Run containers in the engine of DOCKER_HOST.")
  private boolean docker;

  @Option(
      names = "--processes",
      description = "Run commands as plain processes of this user, without images or isolation.")
  private boolean processes;

  @Option(
      names = "--docker-network",
      paramLabel = "NAME",
      description = "The Docker network of tasks in modes bridge and awsvpc. Default: Docker's.")
  private @Nullable String network;

  @Option(names = "--image-pull", paramLabel = "WHEN", description = ImagePull.HELP)
  private ImagePull imagePull = ImagePull.ALWAYS;

  @Within(min = 1)
  @Option(
      names = "--cpu",
      paramLabel = "UNITS",
      converter = Grammar.Cpu.class,
      description = "CPU for tasks, such as 8cores. A core has 1024 units. Default: all cores.")
  private int cpu = Runtime.getRuntime().availableProcessors() * CPU_UNITS_A_CORE;

  @Within(min = 1)
  @Option(
      names = "--memory",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "Memory for tasks, such as 16g. Default: four fifths of the machine's.")
  private int memory = (int) (machineBytes() * MEMORY_SHARE / BYTES_A_MIB);

  @Option(
      names = "--gpus",
      split = ",",
      paramLabel = "ID",
      description =
          "The GPUs for tasks: all, or indexes or UUIDs from 'nvidia-smi -L'. Default: none.")
  private List<String> gpus = List.of();

  @Option(
      names = "--gpu-model",
      paramLabel = "NAME",
      description = "The model of these GPUs. Default: its name in nvidia-smi, such as Tesla-T4.")
  private @Nullable String gpuModel;

  @Option(
      names = "--attribute",
      paramLabel = "NAME=VALUE",
      description =
          "An attribute for placement, such as ecs.availability-zone=a; can be repeated."
              + " Load balancers need ordinal.address=IP.")
  private Map<String, String> attributes = Map.of();

  @Within(min = 1)
  @Option(
      names = "--log-container-max",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "The newest output kept of each container (default: ${DEFAULT-VALUE}).")
  private int logContainerMib = OutputLimits.CONTAINER_MIB;

  @Within(min = 1)
  @Option(
      names = "--log-total-max",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "The output kept of all containers together (default: ${DEFAULT-VALUE}).")
  private int logTotalMib = OutputLimits.TOTAL_MIB;

  @Within(min = 0)
  @Option(
      names = "--stop-timeout",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "The stopTimeout of containers that have none (default: ${DEFAULT-VALUE}).")
  private int stopTimeoutSeconds = 30;

  @Within(min = 5, max = ShutdownTimes.SECONDS_MAX)
  @Option(
      names = "--shutdown-timeout",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "The time to stop all tasks in a shutdown (default: ${DEFAULT-VALUE}).")
  private int shutdownSeconds = ShutdownTimes.SECONDS_MAX;

  private List<String> doubts = List.of();

  private static long machineBytes() {
    return ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class)
        .getTotalMemorySize();
  }

  /** Reads and checks options, or throws {@link IllegalArgumentException}. */
  public static AgentOptions parse(List<String> words) {
    AgentOptions options = new AgentOptions();
    try {
      options.doubts = CommandLines.parse(options, words);
    } catch (ParameterException wrong) {
      throw new IllegalArgumentException(
          "the options of the agent are wrong: " + wrong.getMessage(), wrong);
    }
    options.check();
    return options;
  }

  /** Returns what {@link #parse} has found doubtful. */
  public List<String> warnings() {
    return doubts;
  }

  /**
   * Throws {@link IllegalArgumentException} unless the options say how tasks run.
   *
   * @param before what the user must type before such an option
   */
  public void requireRuntime(String before) {
    if (!docker && !processes) {
      throw new IllegalArgumentException(
          ("say how this machine runs tasks: add '%1$s--docker' for containers, or"
                  + " '%1$s--processes' to run their commands as the user %2$s, without"
                  + " images or isolation")
              .formatted(before, System.getProperty("user.name")));
    }
  }

  void check() {
    if (docker && processes) {
      throw new IllegalArgumentException("give --docker or --processes, not both");
    }
    if (!docker && (network != null || imagePull != ImagePull.ALWAYS)) {
      throw new IllegalArgumentException("--docker-network and --image-pull need --docker");
    }
    if (gpuModel != null && gpus.isEmpty()) {
      throw new IllegalArgumentException("--gpu-model needs --gpus");
    }
    GpuOffer.checkForm(gpus);
  }

  /** Throws {@link IllegalArgumentException} unless this machine has the GPUs of a new instance. */
  public void checkGpus() throws InterruptedException {
    if (!gpus.isEmpty()) {
      GpuOffer _ =
          GpuOffer.of(gpus, GpuDiscovery.of(gpus, List.of(), new NvidiaSmi()).found(), List.of());
    }
  }

  /**
   * Creates an agent, which is not started yet.
   *
   * @param folder keeps its identity and the output of tasks
   * @param defaults attributes that it has unless the options set them
   */
  public Agent agent(
      ManagerClient manager, String cluster, Path folder, Map<String, String> defaults)
      throws InterruptedException {
    keepRuntimeNamed(folder);
    Agent.Machine machine = machine(cluster, folder, defaults);
    // A node on loopback that names no runtime is a trial on one machine.
    boolean isTrial = !processes && defaults.getOrDefault(Attribute.ADDRESS, "").startsWith("127.");
    ContainerRuntime runtime = runtime(folder);
    return new Agent(
        manager,
        machine,
        isTrial && runtime instanceof ProcessRuntime plain ? plain.asStandIn() : runtime,
        identity(folder),
        new ShutdownTimes(Duration.ofSeconds(shutdownSeconds)));
  }

  /** Options that lose their {@code --docker} in an edit must not pass for those of an old node. */
  private void keepRuntimeNamed(Path folder) {
    Path mark = folder.resolve("runtime-named");
    if (Files.exists(mark)) {
      requireRuntime("");
    } else if (docker || processes) {
      try {
        Files.createDirectories(folder);
        Files.createFile(mark);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write " + mark, e);
      }
    }
  }

  private ContainerRuntime runtime(Path folder) {
    boolean hasGpus = !gpus.isEmpty();
    Duration patience = Duration.ofSeconds(stopTimeoutSeconds);
    OutputStore output =
        new OutputStore(folder.resolve("logs"), OutputLimits.ofMib(logContainerMib, logTotalMib));
    return docker
        ? new DockerRuntime(
            Optional.ofNullable(network), patience, imagePull, folder, output, hasGpus)
        : new ProcessRuntime(folder.resolve("tasks"), patience, output, hasGpus);
  }

  public boolean usesDocker() {
    return docker;
  }

  /**
   * Kills and deletes the tasks that the stopped agent of {@code folder} has left. It knows them by
   * a label, and those of 0.4.0 by their output, because other agents may share the engine. It
   * waits until the engine answers.
   */
  public void evictTasks(Path folder) throws InterruptedException {
    try (ContainerRuntime runtime = runtime(folder)) {
      for (String arn : runtime.ownTasks()) {
        runtime.evict(arn);
      }
      Set<String> own = runtime.output().tasks();
      for (String arn : own.isEmpty() ? own : runtime.keptTasks()) {
        if (own.contains(arn.substring(arn.lastIndexOf('/') + 1))) {
          runtime.evict(arn);
        }
      }
    }
  }

  /** Returns the watchdog for the agent of {@code folder}. */
  public Watchdog watchdog(Path folder) {
    return new Watchdog(
        Host.system(),
        identity(folder),
        docker ? TaskKiller.ofDocker() : TaskKiller.ofProcesses(folder.resolve("tasks")));
  }

  /** Removes the devices and rules of the stopped Docker agent of {@code folder}. */
  public void leaveNetwork(Path folder) throws IOException, InterruptedException {
    try (ContainerRuntime runtime = runtime(folder)) {
      runtime.directory().orElseThrow().leaveNetwork();
    }
  }

  /** Whether the agent of this folder has work without a manager: to stop tasks, or serve names. */
  public static boolean isNeededAlone(Path folder) {
    return hasTasksToFence(folder) || new DirectoryFile(folder).exists();
  }

  /** Whether the agent of this folder answers for the names of running services. */
  public static boolean servesNames(Path folder) {
    return new DirectoryFile(folder)
        .read()
        .flatMap(each -> each.all(Listed.Endpoint.class).findAny())
        .isPresent();
  }

  private static Identity identity(Path folder) {
    return new Identity(Optional.of(folder.resolve("instance")));
  }

  /** Whether the last agent in this folder has left tasks that must stop if it stays cut off. */
  public static boolean hasTasksToFence(Path folder) {
    return identity(folder).readNote().isPresent();
  }

  private Agent.Machine machine(String cluster, Path folder, Map<String, String> defaults)
      throws InterruptedException {
    Map<String, String> all = new LinkedHashMap<>(defaults);
    all.putAll(attributes);
    if (gpuModel != null) {
      all.put(Gpu.MODEL, gpuModel);
    }
    List<Attribute> named =
        all.entrySet().stream().map(each -> Attribute.of(each.getKey(), each.getValue())).toList();
    Agent.Machine bare = new Agent.Machine(cluster, cpu, memory, named);
    return gpus.isEmpty()
        ? bare
        : GpuDiscovery.equip(bare, gpus, identity(folder), new NvidiaSmi());
  }
}
