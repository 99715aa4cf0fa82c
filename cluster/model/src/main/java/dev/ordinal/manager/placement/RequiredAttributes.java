package dev.ordinal.manager.placement;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import dev.ordinal.manager.model.TaskRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The attributes that an instance needs to run the tasks of a definition. A field requires one only
 * if the task cannot work without it, or would lose data. {@link NoEffect} names the other fields.
 */
public final class RequiredAttributes {
  private final SortedSet<String> names = new TreeSet<>();

  private RequiredAttributes() {}

  /** Those that are stored as {@code requiresAttributes}, by name. */
  public static List<Attribute> of(TaskDefinition definition) {
    RequiredAttributes required = new RequiredAttributes();
    required.addIf(definition.isAwsvpc(), Capabilities.TASK_NETWORK);
    required.addIf(TaskRole.isValid(definition.taskRoleArn()), Capabilities.TASK_ROLE);
    definition.containerDefinitions().forEach(required::add);
    definition.volumes().forEach(required::add);
    return required.names.stream().map(name -> Attribute.of(name, null)).toList();
  }

  /** Those of {@code runtimePlatform}, as {@code NAME=VALUE}. */
  static Stream<String> ofPlatform(TaskDefinition definition) {
    TaskDefinition.RuntimePlatform platform = definition.runtimePlatform();
    List<String> values = new ArrayList<>();
    if (platform != null && platform.cpuArchitecture() != null) {
      values.add(
          Capabilities.CPU_ARCHITECTURE
              + "="
              + platform.cpuArchitecture().toLowerCase(Locale.ROOT));
    }
    if (platform != null && platform.operatingSystemFamily() != null) {
      boolean isLinux = platform.operatingSystemFamily().equals("LINUX");
      values.add(Capabilities.OS_TYPE + (isLinux ? "=linux" : "=windows"));
    }
    return values.stream();
  }

  private void add(ContainerDefinition container) {
    addIf(Boolean.TRUE.equals(container.privileged()), Capabilities.PRIVILEGED);
    addIf(
        container.portMappings().stream().anyMatch(port -> port.containerPortRange() != null),
        Capabilities.PORT_RANGE);
    if (container.logConfiguration() != null) {
      names.add(Capabilities.logDriver(container.logConfiguration().logDriver()));
    }
  }

  private void add(Volume volume) {
    addIf(volume.efsVolumeConfiguration() != null, Capabilities.EFS);
    var docker = volume.dockerVolumeConfiguration();
    if (docker != null) {
      // Every agent can give a task a local volume that ends with the task.
      addIf(
          "shared".equals(docker.scope()) || !"local".equals(docker.driver()),
          Capabilities.volumeDriver(docker.driver()));
    }
  }

  private void addIf(boolean isNeeded, String name) {
    if (isNeeded) {
      names.add(name);
    }
  }
}
