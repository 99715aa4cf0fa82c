package dev.ordinal.manager.placement;

import static dev.ordinal.manager.placement.DefinitionRules.require;
import static dev.ordinal.manager.placement.DefinitionRules.requireOneOf;
import static dev.ordinal.manager.placement.DefinitionRules.requireWithin;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.LinuxParameters;
import dev.ordinal.manager.model.ServerChecks;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The rules for the settings of one container, with the ranges of Amazon ECS. */
final class ContainerRules {
  private static final int ANY = Integer.MAX_VALUE;
  private static final int EXIT_CODES_MAX = 50;
  private static final int FILES_MAX = 10;

  private static final List<String> ULIMITS =
      List.of(
          ("core cpu data fsize locks memlock msgqueue nice nofile nproc rss rtprio rttime"
                  + " sigpending stack")
              .split(" "));

  private final ContainerDefinition container;

  private ContainerRules(ContainerDefinition container) {
    this.container = container;
  }

  static void check(ContainerDefinition container) {
    new ContainerRules(container).check();
  }

  private void check() {
    requireWithin(field("startTimeout"), container.startTimeout(), 0, ANY);
    requireWithin(field("stopTimeout"), container.stopTimeout(), 0, ANY);
    requireOneOf(
        field("versionConsistency"),
        container.versionConsistency(),
        List.of("enabled", "disabled"));
    Optional.ofNullable(container.healthCheck()).ifPresent(this::check);
    Optional.ofNullable(container.restartPolicy()).ifPresent(this::check);
    Optional.ofNullable(container.linuxParameters()).ifPresent(this::check);
    each(container.ulimits()).forEach(this::check);
    checkSecrets();
    checkLabels();
  }

  private void checkLabels() {
    DockerLabels labels = DockerLabels.of(container);
    List<String> _ = labels.aliases();
    ServerChecks.validate(container);
    for (String port : labels.hostAddresses().keySet()) {
      require(
          container.portMappings().stream().anyMatch(mapping -> maps(mapping, port)),
          "%s names %s, which is not in its portMappings.",
          field("The label " + DockerLabels.HOST_ADDRESSES),
          port);
    }
  }

  private void check(ContainerDefinition.HealthCheck check) {
    List<String> command = check.command();
    require(
        command.size() > 1 && List.of("CMD", "CMD-SHELL").contains(command.getFirst()),
        "%s is CMD and a program with its arguments, or CMD-SHELL and a line for the shell, not"
            + " %s.",
        field("healthCheck.command"),
        command);
    requireWithin(field("healthCheck.interval"), check.interval(), 5, 300);
    requireWithin(field("healthCheck.timeout"), check.timeout(), 2, 120);
    requireWithin(field("healthCheck.retries"), check.retries(), 1, 10);
    requireWithin(field("healthCheck.startPeriod"), check.startPeriod(), 0, 300);
  }

  private void check(ContainerDefinition.RestartPolicy policy) {
    requireWithin(
        field("restartPolicy.restartAttemptPeriod"), policy.restartAttemptPeriod(), 60, 1_800);
    requireWithin(
        field("The length of restartPolicy.ignoredExitCodes"),
        each(policy.ignoredExitCodes()).size(),
        0,
        EXIT_CODES_MAX);
  }

  private void check(LinuxParameters linux) {
    requireWithin(field("linuxParameters.sharedMemorySize"), linux.sharedMemorySize(), 0, ANY);
    requireWithin(field("linuxParameters.maxSwap"), linux.maxSwap(), 0, ANY);
    requireWithin(field("linuxParameters.swappiness"), linux.swappiness(), 0, 100);
    for (LinuxParameters.Tmpfs mount : each(linux.tmpfs())) {
      requireWithin(field("linuxParameters.tmpfs.size"), mount.size(), 1, ANY);
    }
    for (LinuxParameters.Device device : each(linux.devices())) {
      for (String permission : each(device.permissions())) {
        requireOneOf(field("A device permission"), permission, List.of("read", "write", "mknod"));
      }
    }
  }

  private void check(ContainerDefinition.Ulimit limit) {
    requireOneOf(field("The name of a ulimit"), limit.name(), ULIMITS);
    // -1 means no limit.
    require(
        Integer.compareUnsigned(limit.softLimit(), limit.hardLimit()) <= 0,
        "%s is %d, which is above its hardLimit %d.",
        field("The softLimit for " + limit.name()),
        limit.softLimit(),
        limit.hardLimit());
  }

  private void checkSecrets() {
    SortedSet<String> names = new TreeSet<>();
    container.environment().forEach(variable -> names.add(variable.name()));
    for (ContainerDefinition.Secret secret : each(container.secrets())) {
      DefinitionRules.checkVariables(
          List.of(new ContainerDefinition.KeyValuePair(secret.name(), null)));
      require(
          names.add(secret.name()),
          "%s has the name of another secret or variable.",
          field("The secret " + secret.name()));
      require(
          !secret.valueFrom().isBlank(),
          "%s has an empty valueFrom.",
          field("The secret " + secret.name()));
    }
  }

  private void checkFiles() {
    List<ContainerDefinition.EnvironmentFile> files = each(container.environmentFiles());
    requireWithin(field("The number of environmentFiles"), files.size(), 0, FILES_MAX);
    files.forEach(file -> requireOneOf(field("environmentFiles.type"), file.type(), List.of("s3")));
  }

  /** The rules for the files, which overrides can replace. */
  static void checkOverridable(ContainerDefinition container) {
    new ContainerRules(container).checkFiles();
  }

  /** Whether {@code mapping} has the container's {@code port}, such as {@code 80/tcp}. */
  private static boolean maps(ContainerDefinition.PortMapping mapping, String port) {
    String protocol = Objects.requireNonNullElse(mapping.protocol(), "tcp");
    return mapping.containerPorts().anyMatch(each -> port.equals(each + "/" + protocol));
  }

  private String field(String name) {
    return "%s of container '%s'".formatted(name, container.name());
  }

  private static <T> List<T> each(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }
}
