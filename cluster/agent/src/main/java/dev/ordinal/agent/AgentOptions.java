package dev.ordinal.agent;

import dev.ordinal.agent.output.OutputLimits;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Within;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
      description = "CPU for tasks, 1024 a core. Default: all cores.")
  private int cpu = Runtime.getRuntime().availableProcessors() * CPU_UNITS_A_CORE;

  @Within(min = 1)
  @Option(
      names = "--memory",
      paramLabel = "MIB",
      description = "Memory for tasks. Default: four fifths of the machine's.")
  private int memory = (int) (machineBytes() * MEMORY_SHARE / BYTES_A_MIB);

  @Option(
      names = "--gpus",
      split = ",",
      paramLabel = "ID",
      description = "The GPUs for tasks, as 'nvidia-smi -L' shows their UUIDs. Default: none.")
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
      description = "The newest output kept of each container (default: ${DEFAULT-VALUE}).")
  private int logContainerMib = OutputLimits.CONTAINER_MIB;

  @Within(min = 1)
  @Option(
      names = "--log-total-max",
      paramLabel = "MIB",
      description = "The output kept of all containers together (default: ${DEFAULT-VALUE}).")
  private int logTotalMib = OutputLimits.TOTAL_MIB;

  @Within(min = 0)
  @Option(
      names = "--stop-timeout",
      paramLabel = "SECONDS",
      description = "The stopTimeout of containers that have none (default: ${DEFAULT-VALUE}).")
  private int stopTimeoutSeconds = 30;

  private static long machineBytes() {
    return ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class)
        .getTotalMemorySize();
  }

  /** Reads and checks options, or throws {@link IllegalArgumentException}. */
  public static AgentOptions parse(List<String> words) {
    AgentOptions options = new AgentOptions();
    try {
      CommandLines.parse(options, words);
    } catch (ParameterException wrong) {
      throw new IllegalArgumentException(
          "the options of the agent are wrong: " + wrong.getMessage(), wrong);
    }
    options.check();
    return options;
  }

  void check() {
    if (!docker && (network != null || imagePull != ImagePull.ALWAYS)) {
      throw new IllegalArgumentException("--docker-network and --image-pull need --docker");
    }
    if (gpuModel != null && gpus.isEmpty()) {
      throw new IllegalArgumentException("--gpu-model needs --gpus");
    }
  }

  String size() {
    return "%d CPU units, %d MiB".formatted(cpu, memory);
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
    Duration patience = Duration.ofSeconds(stopTimeoutSeconds);
    OutputStore output =
        new OutputStore(folder.resolve("logs"), OutputLimits.ofMib(logContainerMib, logTotalMib));
    ContainerRuntime runtime =
        docker
            ? new DockerRuntime(Optional.ofNullable(network), patience, imagePull, folder, output)
            : new ProcessRuntime(folder.resolve("tasks"), patience, output);
    return new Agent(
        manager,
        new Agent.Machine(cluster, cpu, memory, allAttributes(defaults), gpus),
        runtime,
        identity(folder));
  }

  private static Identity identity(Path folder) {
    return new Identity(Optional.of(folder.resolve("instance")));
  }

  /** Whether the last agent in this folder has left tasks that must stop if it stays cut off. */
  public static boolean hasTasksToFence(Path folder) {
    return identity(folder).readNote().isPresent();
  }

  private List<Attribute> allAttributes(Map<String, String> defaults) throws InterruptedException {
    Map<String, String> all = new LinkedHashMap<>(defaults);
    all.putAll(attributes);
    if (gpuModel != null) {
      all.put(Gpu.MODEL, gpuModel);
    } else if (!gpus.isEmpty() && !all.containsKey(Gpu.MODEL)) {
      GpuModel.detect(gpus)
          .ifPresentOrElse(
              model -> all.put(Gpu.MODEL, model),
              () ->
                  System.err.println(
                      "nvidia-smi names no single model for the GPUs; set --gpu-model"));
    }
    return all.entrySet().stream()
        .map(each -> Attribute.of(each.getKey(), each.getValue()))
        .toList();
  }
}
