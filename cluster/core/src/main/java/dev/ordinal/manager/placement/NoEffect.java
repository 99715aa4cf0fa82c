package dev.ordinal.manager.placement;

import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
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
    NoEffect found = new NoEffect(instance);
    found.look(definition);
    definition.containerDefinitions().forEach(found::look);
    return Optional.of(String.join(", ", found.fields)).filter(text -> !text.isEmpty());
  }

  private void look(TaskDefinition definition) {
    if (!Capabilities.runsContainers(instance)) {
      add("pidMode", "task".equals(definition.pidMode()));
      add("ipcMode", definition.ipcMode() != null && !definition.ipcMode().equals("host"));
      add("networkMode", "none".equals(definition.networkMode()));
    } else if (!has(Capabilities.TASK_LIMITS)) {
      add("cpu", definition.cpu());
      add("memory", definition.memory());
    }
    if (definition.runtimePlatform() != null && !has(Capabilities.CPU_ARCHITECTURE)) {
      add("runtimePlatform", definition.runtimePlatform().cpuArchitecture());
    }
  }

  private void look(ContainerDefinition container) {
    // Every agent has this attribute, except Ordinal's of release 0.2.0 and before.
    boolean isOld = !has(Capabilities.ORDERING);
    if (!Capabilities.runsContainers(instance)) {
      lookAsProcess(container, isOld);
    } else if (isOld) {
      add("interactive", container.interactive());
      add("pseudoTerminal", container.pseudoTerminal());
    }
    // Ordinal's agent keeps the output on the instance.
    if (isOld || has(Capabilities.TASK_NETWORK)) {
      ContainerDefinition.LogConfiguration log = container.logConfiguration();
      add("logConfiguration", log != null && log.logDriver().startsWith("aws"));
      add("firelensConfiguration", container.firelensConfiguration());
    }
  }

  private void lookAsProcess(ContainerDefinition container, boolean isOld) {
    add("disableNetworking", container.disableNetworking());
    add("dnsSearchDomains", container.dnsSearchDomains());
    add("dnsServers", container.dnsServers());
    add("dockerLabels", container.dockerLabels() != null && !container.dockerLabels().isEmpty());
    add("dockerSecurityOptions", container.dockerSecurityOptions());
    add("extraHosts", container.extraHosts());
    add("hostname", container.hostname());
    add("interactive", container.interactive());
    add("links", container.links());
    add("linuxParameters", container.linuxParameters());
    add("logConfiguration", container.logConfiguration());
    add("mountPoints", container.mountPoints());
    add("pseudoTerminal", container.pseudoTerminal());
    add("readonlyRootFilesystem", container.readonlyRootFilesystem());
    add("repositoryCredentials", container.repositoryCredentials());
    add("systemControls", container.systemControls());
    add("volumesFrom", container.volumesFrom());
    if (isOld) {
      add("ulimits", container.ulimits());
      add("user", container.user());
      add("workingDirectory", container.workingDirectory());
    }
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

  private boolean has(String attribute) {
    return instance.attributes().stream().anyMatch(each -> each.name().equals(attribute));
  }
}
