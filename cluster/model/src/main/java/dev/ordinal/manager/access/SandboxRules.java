package dev.ordinal.manager.access;

import com.google.common.base.Strings;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.DockerLabels;
import dev.ordinal.manager.model.LinuxParameters;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskRole;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the fields by which a definition asks for more than a {@link Sandbox} gives. */
@Internal
public final class SandboxRules {
  /** An image can give any name the ID 0, so only numbers are safe. */
  private static final Pattern USER = Pattern.compile("|[1-9]\\d{0,8}(:[1-9]\\d{0,8})?");

  private final Sandbox sandbox;
  private final SortedSet<String> fields = new TreeSet<>();

  private SandboxRules(Sandbox sandbox) {
    this.sandbox = sandbox;
  }

  /** Returns why the sandbox of a share refuses a definition, as a clause; empty: it does not. */
  public static Optional<String> objection(
      String share, Sandbox sandbox, TaskDefinition definition) {
    SandboxRules found = new SandboxRules(sandbox);
    found.fields.addAll(Baseline.violations(definition, false));
    found.check(definition);
    return found.fields.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "share %s has a sandbox, which forbids these fields of %s: %s"
                .formatted(share, definition.name(), String.join(", ", found.fields)));
  }

  private void check(TaskDefinition definition) {
    String network = Strings.nullToEmpty(definition.networkMode());
    addIf("networkMode " + network, !network.matches("|none"));
    // The container that holds these namespaces is outside the sandbox.
    addIf("pidMode task", "task".equals(definition.pidMode()));
    addIf("ipcMode task", "task".equals(definition.ipcMode()));
    // The code could print the token for somebody who has a network.
    addIf("taskRoleArn", TaskRole.of(definition).isPresent());
    addIf("ephemeralStorage", definition.ephemeralStorage() != null);
    for (TaskDefinition.Volume volume : definition.volumes()) {
      var docker = volume.dockerVolumeConfiguration();
      addIf("autoprovision", docker != null && Boolean.TRUE.equals(docker.autoprovision()));
    }
    for (ContainerDefinition container : definition.containerDefinitions()) {
      checkUser(container);
      checkNetwork(container);
      checkDisk(container);
      Optional.ofNullable(container.linuxParameters()).ifPresent(this::check);
    }
  }

  private void check(LinuxParameters linux) {
    if (linux.capabilities() != null) {
      orEmpty(linux.capabilities().add()).forEach(name -> fields.add("capabilities.add " + name));
    }
    String tooLarge = " above " + sandbox.diskMib() + " MiB";
    addIf(
        "sharedMemorySize" + tooLarge,
        linux.sharedMemorySize() != null && linux.sharedMemorySize() > sandbox.diskMib());
    // The kernel reads the size 0 as no limit.
    addIf(
        "tmpfs" + tooLarge,
        orEmpty(linux.tmpfs()).stream()
            .anyMatch(each -> each.size() < 1 || each.size() > sandbox.diskMib()));
  }

  private void checkUser(ContainerDefinition container) {
    String user = Strings.nullToEmpty(container.user());
    addIf("user " + user + " (give a number above 0)", !USER.matcher(user).matches());
    for (ContainerDefinition.Ulimit limit : orEmpty(container.ulimits())) {
      addIf("ulimits core", limit.name().equals("core") && limit.hardLimit() != 0);
      addIf(
          "ulimits nproc above " + sandbox.processes(),
          limit.name().equals("nproc")
              && (limit.hardLimit() < 0 || limit.hardLimit() > sandbox.processes()));
    }
  }

  private void checkNetwork(ContainerDefinition container) {
    addIf("portMappings", !container.portMappings().isEmpty());
    addIf("links", !container.links().isEmpty());
    addIf("dnsServers", !orEmpty(container.dnsServers()).isEmpty());
    addIf("dockerLabels " + DockerLabels.HEALTH_CHECK, ServerChecks.isAskedBy(container));
  }

  private void checkDisk(ContainerDefinition container) {
    addIf("readonlyRootFilesystem false", Boolean.FALSE.equals(container.readonlyRootFilesystem()));
    addIf(
        "mountPoints without readOnly",
        container.mountPoints().stream().anyMatch(each -> !Boolean.TRUE.equals(each.readOnly())));
    addIf("volumesFrom", !container.volumesFrom().isEmpty());
    ContainerDefinition.LogConfiguration log = container.logConfiguration();
    if (log != null && log.logDriver().matches("json-file|local")) {
      // They would set the size of the engine's log files.
      addIf(
          "options of logDriver " + log.logDriver(),
          (log.options() != null && !log.options().isEmpty())
              || !orEmpty(log.secretOptions()).isEmpty());
    }
  }

  private void addIf(String field, boolean asksForMore) {
    if (asksForMore) {
      fields.add(field);
    }
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }
}
