package dev.ordinal.manager.placement;

import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.LinuxParameters;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.network.Provided;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the fields of a definition that have no effect on an instance that can run its tasks. */
public final class NoEffect {
  /** The attribute of a task that names these fields. */
  public static final String ATTRIBUTE = "ordinal.no-effect";

  private final SortedSet<String> fields = new TreeSet<>();
  private final ContainerInstance instance;

  private NoEffect(ContainerInstance instance) {
    this.instance = instance;
  }

  /** Their names in order, separated by commas; empty if all fields have their effect. */
  public static Optional<String> on(ContainerInstance instance, TaskDefinition definition) {
    return on(instance, definition, List.of(), null);
  }

  /**
   * The same for a task with these security groups, which restrict nothing.
   *
   * @param role the one in its overrides. If it counts, {@code definition} has it
   */
  public static Optional<String> on(
      ContainerInstance instance,
      TaskDefinition definition,
      List<String> securityGroups,
      @Nullable String role) {
    NoEffect found = new NoEffect(instance);
    found.add("securityGroups", securityGroups);
    found.add(
        "taskRoleArn", TaskRole.isNamed(role) && !Objects.equals(role, definition.taskRoleArn()));
    found.look(definition);
    definition.containerDefinitions().forEach(each -> found.look(each, definition));
    return Optional.of(String.join(", ", found.fields)).filter(text -> !text.isEmpty());
  }

  /** Whether {@code field} had no effect on the task's instance when the task was placed. */
  public static boolean includes(Task task, String field) {
    return task.setup().attributes().stream()
        .filter(each -> each.name().equals(ATTRIBUTE))
        .flatMap(each -> Stream.ofNullable(each.value()))
        .anyMatch(fields -> List.of(fields.split(", ")).contains(field));
  }

  private void look(TaskDefinition definition) {
    if (!Capabilities.runsContainers(instance)) {
      add("pidMode", "task".equals(definition.pidMode()));
      add("ipcMode", definition.ipcMode() != null && !definition.ipcMode().equals("host"));
      add("networkMode", "none".equals(definition.networkMode()));
    } else if (!instance.has(Capabilities.NAMESPACES)) {
      add("pidMode", definition.pidMode());
      add("ipcMode", definition.ipcMode());
    }
    if (!instance.has(Capabilities.TASK_LIMITS)) {
      add("cpu", definition.cpu());
      add("memory", definition.memory());
    }
    add(
        "taskRoleArn",
        TaskRole.isNamed(definition.taskRoleArn()) && TaskRole.of(definition).isEmpty());
    add("runtimePlatform", RequiredAttributes.ofPlatform(definition).anyMatch(this::isUnmet));
    definition.volumes().forEach(this::look);
  }

  /** Whether the instance has another value than {@code NAME=VALUE}, or no architecture. */
  private boolean isUnmet(String platform) {
    return instance.attributes().stream()
        .filter(each -> platform.startsWith(each.name() + "="))
        .findFirst()
        .map(each -> !platform.equals(each.name() + "=" + each.value()))
        .orElseGet(() -> platform.startsWith(Capabilities.CPU_ARCHITECTURE));
  }

  private void look(TaskDefinition.Volume volume) {
    boolean mounts = Capabilities.runsContainers(instance);
    var efs = volume.efsVolumeConfiguration();
    if (efs != null && Provided.by(instance, Provided.fileSystem(efs.fileSystemId()))) {
      add("efsVolumeConfiguration.transitEncryption", "ENABLED".equals(efs.transitEncryption()));
    } else if (!mounts) {
      add("efsVolumeConfiguration", efs);
    }
    var docker = volume.dockerVolumeConfiguration();
    add(
        "dockerVolumeConfiguration",
        docker != null && !(mounts && instance.has(Capabilities.volumeDriver(docker.driver()))));
  }

  private void look(ContainerDefinition container, TaskDefinition definition) {
    lookAtLifecycle(container);
    if (!Capabilities.runsContainers(instance)) {
      lookAsProcess(container);
    } else {
      add(
          "versionConsistency",
          "enabled".equals(container.versionConsistency())
              && !instance.has(Capabilities.DIRECTORY));
      lookAtSwap(container, definition);
      lookAtLabels(DockerLabels.of(container), definition);
    }
    if (!Capabilities.logsIn(instance)) {
      add("repositoryCredentials", container.repositoryCredentials());
    }
    // Ordinal's agent keeps the output on the instance.
    if (instance.has(Capabilities.TASK_NETWORK)) {
      ContainerDefinition.LogConfiguration log = container.logConfiguration();
      boolean isAmazons = log != null && log.logDriver().startsWith("aws");
      add("logConfiguration", isAmazons && !hasLogGroup(container));
      add("firelensConfiguration", container.firelensConfiguration());
    }
  }

  /** Whether managers serve its output as a group of CloudWatch Logs. */
  private static boolean hasLogGroup(ContainerDefinition container) {
    ContainerDefinition.LogConfiguration log = container.logConfiguration();
    return log != null
        && log.logDriver().equals("awslogs")
        && log.options() != null
        && log.options().containsKey("awslogs-group");
  }

  private void lookAtLifecycle(ContainerDefinition container) {
    if (!instance.has(Capabilities.HEALTH_CHECK)) {
      add("healthCheck", container.healthCheck());
    }
    if (!instance.has(Capabilities.SERVER_CHECKS)) {
      add("dockerLabels." + DockerLabels.HEALTH_CHECK, ServerChecks.isAskedBy(container));
    }
    if (!instance.has(Capabilities.ORDERING)) {
      add("dependsOn", container.dependsOn());
      add("startTimeout", container.startTimeout());
      add("stopTimeout", container.stopTimeout());
    }
    if (!instance.has(Capabilities.RESTART_POLICY)) {
      add(
          "restartPolicy",
          container.restartPolicy() != null && container.restartPolicy().enabled());
    }
  }

  private void lookAtLabels(DockerLabels labels, TaskDefinition definition) {
    boolean isIgnored = !instance.has(Capabilities.NETWORK_LABELS);
    String aliases = DockerLabels.NETWORK_ALIASES;
    String addresses = DockerLabels.HOST_ADDRESSES;
    add(
        "dockerLabels." + aliases,
        labels.has(aliases) && (isIgnored || "none".equals(definition.networkMode())));
    add(
        "dockerLabels." + addresses,
        labels.has(addresses) && (isIgnored || "host".equals(definition.networkMode())));
  }

  /** Docker limits swap only together with memory, and swappiness goes only with that limit. */
  private void lookAtSwap(ContainerDefinition container, TaskDefinition definition) {
    LinuxParameters linux = container.linuxParameters();
    boolean hasLimit = container.memory() != null || definition.memory() != null;
    if (linux != null && (!hasLimit || linux.maxSwap() == null)) {
      add("linuxParameters.maxSwap", linux.maxSwap());
      add("linuxParameters.swappiness", linux.swappiness());
    }
  }

  private void lookAsProcess(ContainerDefinition container) {
    add("disableNetworking", container.disableNetworking());
    add("dnsSearchDomains", container.dnsSearchDomains());
    add("dnsServers", container.dnsServers());
    add(
        "dockerLabels",
        !DockerLabels.of(container).labels().keySet().stream()
            .allMatch(DockerLabels.HEALTH_CHECK::equals));
    add("dockerSecurityOptions", container.dockerSecurityOptions());
    add("extraHosts", container.extraHosts());
    add("hostname", container.hostname());
    add("interactive", container.interactive());
    add("links", container.links());
    add("linuxParameters", container.linuxParameters());
    add("logConfiguration", container.logConfiguration() != null && !hasLogGroup(container));
    add("memory", container.memory());
    add("mountPoints", container.mountPoints());
    add("pseudoTerminal", container.pseudoTerminal());
    add("readonlyRootFilesystem", container.readonlyRootFilesystem());
    add("systemControls", container.systemControls());
    add("volumesFrom", container.volumesFrom());
  }

  private void add(String field, @Nullable Object value) {
    boolean isSet =
        switch (value) {
          case null -> false;
          case Boolean flag -> flag;
          case Collection<?> values -> !values.isEmpty();
          default -> true;
        };
    if (isSet) {
      fields.add(field);
    }
  }
}
