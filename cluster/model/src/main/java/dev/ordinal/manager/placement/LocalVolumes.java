package dev.ordinal.manager.placement;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Says which volumes of a definition keep data on one machine, and so hold a service there. */
@Internal
public final class LocalVolumes {
  /** What every machine has by itself. */
  private static final Pattern OF_SYSTEM =
      Pattern.compile(
          "/|/tmp|/var/(tmp|log|lib/docker(/containers)?)|/etc/(localtime|timezone)|/.*[.]sock"
              + "|/(dev|proc|sys|run|var/run|etc/ssl|etc/pki)(/.*)?");

  /** The types with which Docker's own driver mounts memory, or the files of a server. */
  private static final Pattern NOT_ON_DISK =
      Pattern.compile("tmpfs|nfs4?|cifs|smb3|ceph|glusterfs|lustre");

  private LocalVolumes() {}

  /** Returns whether volumes hold a service with these tags. A daemon never moves anyway. */
  public static boolean hold(Service service, List<Tag> tags) {
    return !service.isDaemon() && !tags.contains(new Tag(Tags.STICKY, "false"));
  }

  /**
   * Returns the names of the Docker volumes and the paths that some containers keep data in.
   *
   * @param containers selects them by name
   * @param onMachine returns the name that a shared Docker volume has on a machine
   */
  public static SortedSet<String> of(
      TaskDefinition definition, Predicate<String> containers, UnaryOperator<String> onMachine) {
    NavigableSet<String> found = new TreeSet<>();
    for (TaskDefinition.Volume volume : definition.volumes()) {
      List<ContainerDefinition.MountPoint> mounts =
          definition.containerDefinitions().stream()
              .filter(each -> containers.test(each.name()))
              .flatMap(each -> each.mountPoints().stream())
              .filter(each -> volume.name().equals(each.sourceVolume()))
              .toList();
      if (mounts.isEmpty()) {
        continue;
      }
      if (isOnDisk(volume.dockerVolumeConfiguration())) {
        found.add(onMachine.apply(volume.name()));
      }
      boolean isWritten = mounts.stream().anyMatch(each -> !Boolean.TRUE.equals(each.readOnly()));
      Optional.ofNullable(volume.host())
          .map(host -> host.sourcePath())
          .filter(source -> !source.isEmpty())
          .filter(source -> !isPath(source) || (isWritten && !OF_SYSTEM.matcher(source).matches()))
          .map(LocalVolumes::normal)
          .ifPresent(found::add);
    }
    return found;
  }

  /** A plugin counts as local, because nothing in a definition says that it is not. */
  private static boolean isOnDisk(TaskDefinition.Volume.@Nullable DockerVolume docker) {
    if (docker == null || !docker.isShared()) {
      return false;
    }
    String type = docker.driverOpts() == null ? "" : docker.driverOpts().getOrDefault("type", "");
    return !NOT_ON_DISK.matcher(type).matches();
  }

  /** Returns whether a source is a path. Docker takes any other for the name of a volume. */
  public static boolean isPath(String source) {
    return source.startsWith("/");
  }

  /** Returns the one spelling of a source. */
  public static String normal(String source) {
    return source.replaceAll("/+", "/").replaceFirst("(?<=.)/$", "");
  }
}
