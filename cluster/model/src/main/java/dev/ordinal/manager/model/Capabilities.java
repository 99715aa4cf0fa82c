package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.chain.ImageNeed;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The attributes by which an agent says what it can do, and by which a task definition requires it.
 * The names are those of Amazon's agent, except those with {@code ordinal} in them.
 */
@Internal
public final class Capabilities {
  private static final String OLD = "com.amazonaws.ecs.capability.";
  private static final String NEW = "ecs.capability.";

  public static final String PRIVILEGED = OLD + "privileged-container";
  public static final String HEALTH_CHECK = NEW + "container-health-check";

  /** {@code dependsOn}, {@code startTimeout} and {@code stopTimeout}. */
  public static final String ORDERING = NEW + "container-ordering";

  public static final String RESTART_POLICY = NEW + "container-restart-policy";
  public static final String PORT_RANGE = NEW + "network.container-port-range";
  public static final String EFS = NEW + "efs";

  /** {@code pidMode} and {@code ipcMode}. */
  public static final String NAMESPACES = NEW + "pid-ipc-namespace-sharing";

  /** One limit of CPU and memory for all containers of a task. */
  public static final String TASK_LIMITS = NEW + "task-cpu-mem-limit";

  /**
   * The network mode {@code awsvpc} without a network interface of EC2. Only Ordinal's agent has
   * it: Amazon's would wait for such an interface.
   */
  public static final String TASK_NETWORK = ImageNeed.OWN_AGENT;

  /** {@code repositoryCredentials} in the payload. Amazon's agent would ask Amazon for them. */
  public static final String REGISTRY_CREDENTIALS = NEW + "ordinal.registry-credentials";

  /** The {@link DockerLabels} that give a container names, and its ports addresses. */
  public static final String NETWORK_LABELS = NEW + "ordinal.network-labels";

  /** The agent reaches the ports of its containers, and makes each {@link ServerCheck}. */
  @Internal public static final String SERVER_CHECKS = NEW + "ordinal.server-checks";

  /** The agent stops tasks when it has been cut off for their {@link TaskLimits}. */
  public static final String FENCING = NEW + "ordinal.fencing";

  /** The agent follows its cluster's directory, and applies the provisions of tasks. */
  public static final String DIRECTORY = NEW + "ordinal.directory";

  /** The agent answers each team with its own names. */
  public static final String TEAM_NAMES = NEW + "ordinal.team-names";

  /** The agent gives a task the tokens of its {@link TaskRole}. */
  @Internal public static final String TASK_ROLE = NEW + "ordinal.task-role";

  /** The agent and its engine can enforce a {@link Sandbox}. */
  @Internal public static final String SANDBOX = NEW + "ordinal.sandbox";

  /** The attribute with the name of the machine that runs the tasks. */
  public static final String HOSTNAME = "ecs.ordinal.hostname";

  /** The attribute with the MiB of the instance's smallest GPU. */
  @Internal public static final String GPU_MEMORY = "ecs.ordinal.gpu-memory";

  /** Marks the instances of {@code cloud up}. */
  public static final String CLOUD_UP = "ecs.ordinal.cloud-up";

  /** The attribute whose value is {@code linux} or {@code windows}. */
  public static final String OS_TYPE = "ecs.os-type";

  /** The attribute whose value is {@code x86_64} or {@code arm64}. */
  public static final String CPU_ARCHITECTURE = "ecs.cpu-architecture";

  /** The log drivers that Ordinal's agent accepts. */
  public static final List<String> LOG_DRIVERS =
      List.of(
          "awsfirelens",
          "awslogs",
          "fluentd",
          "gelf",
          "journald",
          "json-file",
          "local",
          "none",
          "splunk",
          "syslog");

  private Capabilities() {}

  /** Whether the attribute of this name says what an agent can do. */
  static boolean isCapability(String attribute) {
    return attribute.startsWith(NEW) || attribute.startsWith(OLD);
  }

  /** Whether the attribute of this name says that an agent can mount a kind of volume. */
  public static boolean isOfVolumes(String attribute) {
    return attribute.equals(EFS) || attribute.startsWith(volumeDriver(""));
  }

  /** Whether an instance uses {@code repositoryCredentials} to pull images. */
  public static boolean logsIn(ContainerInstance instance) {
    return instance.has(REGISTRY_CREDENTIALS) && runsContainers(instance);
  }

  /** Whether an instance is known to run its tasks as plain processes. */
  public static boolean runsProcesses(ContainerInstance instance) {
    return instance.has(TASK_NETWORK) && !runsContainers(instance);
  }

  public static String logDriver(String driver) {
    return OLD + "logging-driver." + driver;
  }

  /** The attribute of an instance whose engine has the runtime of this name. */
  public static String runtime(String name) {
    return NEW + "ordinal.runtime." + name;
  }

  public static String volumeDriver(String driver) {
    return NEW + "docker-plugin." + driver;
  }

  /** Those of Ordinal's agent when it runs processes. */
  public static List<Attribute> ofProcesses() {
    return attributes(common());
  }

  /** Those of Ordinal's agent when it runs containers. */
  public static List<Attribute> ofDocker() {
    return attributes(
        Stream.concat(common(), Stream.of(PRIVILEGED, TASK_LIMITS, NETWORK_LABELS, SANDBOX)));
  }

  private static Stream<String> common() {
    return Stream.concat(
        Stream.of(
            HEALTH_CHECK,
            ORDERING,
            RESTART_POLICY,
            PORT_RANGE,
            EFS,
            NAMESPACES,
            TASK_NETWORK,
            REGISTRY_CREDENTIALS,
            FENCING,
            TASK_ROLE,
            volumeDriver("local")),
        LOG_DRIVERS.stream().map(Capabilities::logDriver));
  }

  private static List<Attribute> attributes(Stream<String> names) {
    return names.map(name -> Attribute.of(name, null)).toList();
  }

  /** The attribute of a machine whose system property {@code os.arch} is {@code arch}. */
  public static Attribute architecture(String arch) {
    String name = arch.toLowerCase(Locale.ROOT);
    return Attribute.of(
        CPU_ARCHITECTURE,
        switch (name) {
          case "amd64" -> "x86_64";
          case "aarch64" -> "arm64";
          default -> name;
        });
  }

  /**
   * Whether an instance runs its tasks as containers. Every version of Amazon's agent names its
   * Docker API, and every version of Ordinal's offers privileged containers only with Docker.
   */
  public static boolean runsContainers(ContainerInstance instance) {
    return instance.attributes().stream()
        .map(Attribute::name)
        .anyMatch(name -> name.equals(PRIVILEGED) || name.startsWith(OLD + "docker-remote-api."));
  }
}
