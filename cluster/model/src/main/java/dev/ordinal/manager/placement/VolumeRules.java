package dev.ordinal.manager.placement;

import static dev.ordinal.manager.placement.DefinitionRules.require;
import static dev.ordinal.manager.placement.DefinitionRules.requireOneOf;
import static dev.ordinal.manager.placement.DefinitionRules.requireWithin;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules for the volumes of a task definition. */
final class VolumeRules {
  /** Agents use these names for Docker volumes and for folders. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,199}");

  private static final List<String> SWITCH = List.of("ENABLED", "DISABLED");

  private VolumeRules() {}

  static void check(TaskDefinition definition) {
    SortedMap<String, Volume> volumes = new TreeMap<>();
    for (Volume volume : definition.volumes()) {
      require(
          volumes.computeIfAbsent(volume.name(), _ -> volume).equals(volume),
          "Two different volumes have the name '%s'.",
          volume.name());
      check(volume);
    }
    for (ContainerDefinition container : definition.containerDefinitions()) {
      for (ContainerDefinition.MountPoint mount : container.mountPoints()) {
        String name = mount.sourceVolume();
        require(volumes.containsKey(name), "Unknown volume '%s'.", name);
      }
    }
  }

  private static void check(Volume volume) {
    String path = volume.host() == null ? null : volume.host().sourcePath();
    Volume.DockerVolume docker = volume.dockerVolumeConfiguration();
    Volume.EfsVolume efs = volume.efsVolumeConfiguration();
    require(
        Stream.of(path, docker, efs).filter(Objects::nonNull).count() <= 1,
        "Volume '%s' has at most one of host.sourcePath, dockerVolumeConfiguration and"
            + " efsVolumeConfiguration.",
        volume.name());
    if (docker != null) {
      check(docker, volume.name());
    } else if (efs != null) {
      check(efs, " of volume '" + volume.name() + "'");
    }
  }

  private static void check(Volume.DockerVolume docker, String name) {
    checkName("The name of a Docker volume", name);
    requireOneOf("scope of volume '" + name + "'", docker.scope(), List.of("task", "shared"));
    require(
        docker.isShared() || !Boolean.TRUE.equals(docker.autoprovision()),
        "autoprovision of volume '%s' needs the scope shared. With the scope task, the volume is"
            + " deleted with its task.",
        name);
  }

  private static void check(Volume.EfsVolume efs, String of) {
    checkName("fileSystemId" + of, efs.fileSystemId());
    requireOneOf("transitEncryption" + of, efs.transitEncryption(), SWITCH);
    requireWithin("transitEncryptionPort" + of, efs.transitEncryptionPort(), 0, 65_535);
    String root = Objects.requireNonNullElse(efs.rootDirectory(), "/");
    require(
        Stream.of(root.split("/")).noneMatch(".."::equals)
            && root.chars().noneMatch(each -> each == ':' || Character.isISOControl(each)),
        "rootDirectory%s is a path without '..', colons and control characters, not '%s'.",
        of,
        root);
    Volume.EfsAccess access = efs.authorizationConfig();
    if (access == null) {
      return;
    }
    requireOneOf("authorizationConfig.iam" + of, access.iam(), SWITCH);
    String point = access.accessPointId();
    if (point != null && !point.isEmpty()) {
      checkName("accessPointId" + of, point);
      require(
          root.isEmpty() || root.equals("/"),
          "With an accessPointId, rootDirectory%s is / or left out, not '%s'.",
          of,
          root);
    }
  }

  private static void checkName(String field, String name) {
    require(
        NAME.matcher(name).matches(),
        "%s has 1 to 200 letters, digits and, after the first, _ . and -, not '%s'.",
        field,
        name);
  }
}
