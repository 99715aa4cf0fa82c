package dev.ordinal.agent;

import dev.ordinal.agent.output.OutputLimits;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.FromFile;
import dev.ordinal.terminal.TlsOptions;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The verb {@code agent}: makes this machine a container instance until it is interrupted. */
@Command(
    name = "ordinal agent",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "Makes this machine an instance of a cluster and runs its tasks, as processes or"
            + " in Docker. The cluster must exist.")
public final class AgentMain extends TlsOptions implements Callable<Integer> {
  private static final int CPU_UNITS_A_CORE = 1_024;
  private static final long BYTES_A_MIB = 1 << 20;

  /** Scripts wait for the first line of the output, and may start the manager only then. */
  private static final Duration READY_PATIENCE = Duration.ofSeconds(10);

  /** Leaves memory for everything else on the machine. */
  private static final double MEMORY_SHARE = 0.8;

  @Option(
      names = "--manager",
      split = ",",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:7500",
      description = "Cluster managers, tried in this order (default: ${DEFAULT-VALUE}).")
  private List<URI> managers = List.of();

  @Option(names = "--cluster", paramLabel = "NAME", description = "Default: ${DEFAULT-VALUE}.")
  private String cluster = "default";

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

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Keeps the instance's identity and the output of tasks across restarts"
              + " (default: ${DEFAULT-VALUE}).")
  private Path data = Path.of(".ordinal/agent");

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

  @Option(
      names = "--access-key",
      preprocessor = FromFile.class,
      paramLabel = "ID=SECRET",
      description = "Signs requests, if managers need that. @FILE reads it from a file.")
  private Map<String, String> accessKey = Map.of();

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The region in signatures (default: ${DEFAULT-VALUE}).")
  private String region = "us-east-1";

  private AgentMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(line().execute(arguments));
  }

  static CommandLine line() {
    return CommandLines.of(new AgentMain(), new PlainErrors());
  }

  private static long machineBytes() {
    return ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class)
        .getTotalMemorySize();
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!docker && (network != null || imagePull != ImagePull.ALWAYS)) {
      throw new IllegalArgumentException("--docker-network and --image-pull need --docker");
    }
    if (gpuModel != null && gpus.isEmpty()) {
      throw new IllegalArgumentException("--gpu-model needs --gpus");
    }
    Path folder = Files.createDirectories(data.toAbsolutePath());
    try (FileChannel lock =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw new IllegalArgumentException(
            "another agent uses %s; stop it, or give this one its own --data".formatted(folder));
      }
      throw EcsException.client("%s", serve(folder));
    }
  }

  /** Runs the agent until it is refused, and returns the reason. */
  private String serve(Path folder) throws InterruptedException {
    Duration patience = Duration.ofSeconds(stopTimeoutSeconds);
    OutputStore output =
        new OutputStore(folder.resolve("logs"), OutputLimits.ofMib(logContainerMib, logTotalMib));
    ContainerRuntime runtime =
        docker
            ? new DockerRuntime(Optional.ofNullable(network), patience, imagePull, folder, output)
            : new ProcessRuntime(folder.resolve("tasks"), patience, output);
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    Agent agent =
        new Agent(
            new ManagerClient(aws.http(managers), managers, aws.signer(accessKey, region)),
            new Agent.Machine(cluster, cpu, memory, allAttributes(), gpus),
            runtime,
            Optional.of(folder.resolve("instance")));
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(agent::close));
    agent.start();
    if (!agent.awaitReady(READY_PATIENCE)) {
      System.err.printf("not connected to %s yet; the agent keeps trying%n", managers);
    }
    System.out.printf("serves the cluster %s: %d CPU units, %d MiB%n", cluster, cpu, memory);
    return agent.refusal().join();
  }

  private List<Attribute> allAttributes() throws InterruptedException {
    Map<String, String> all = new LinkedHashMap<>(attributes);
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
