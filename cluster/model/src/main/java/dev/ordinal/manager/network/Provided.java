package dev.ordinal.manager.network;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The attributes that say whether an instance provides its cluster's network and file systems.
 * Managers set them, and a task needs the value {@code ready}. In a cluster without a network, it
 * runs anywhere. For a file system without a source, it waits.
 */
public final class Provided {
  public static final String NETWORK = "ecs.ordinal.network";
  private static final String READY = "ready";

  private Provided() {}

  public static String fileSystem(String id) {
    return Instance.FILE_SYSTEM + id;
  }

  /** Returns whether this is the name of one of these attributes. */
  public static boolean isAttribute(String name) {
    return name.equals(NETWORK) || name.startsWith(Instance.FILE_SYSTEM);
  }

  /** Returns the attribute in the form that a task's need has. */
  public static String required(String attribute) {
    return attribute + "=" + READY;
  }

  /** Returns the attribute of an instance that provides this feature. */
  public static Attribute ready(String attribute) {
    return attribute(attribute, true);
  }

  public static boolean by(ContainerInstance instance, String attribute) {
    return instance.attributes().contains(attribute(attribute, true));
  }

  /** Returns whether the cluster has this feature, and the instance cannot provide it. */
  public static boolean isLacking(ContainerInstance instance, String attribute) {
    return instance.attributes().contains(attribute(attribute, false));
  }

  /** Returns the constraint that keeps tasks off the instances that lack this feature. */
  public static String constraint(String attribute) {
    return "attribute:%1$s !exists or attribute:%1$s == %2$s".formatted(attribute, READY);
  }

  /** Returns the IDs of the file systems that a definition names. */
  public static Stream<String> fileSystemsOf(TaskDefinition definition) {
    return definition.volumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.efsVolumeConfiguration()))
        .map(TaskDefinition.Volume.EfsVolume::fileSystemId)
        .distinct();
  }

  /**
   * Returns the instance with the attributes that follow from its report. Amazon's agent gets none:
   * it runs no {@code awsvpc} task, and mounts EFS itself.
   *
   * @param hasMembers whether any machine has joined the network. Until then tasks run without it
   */
  public static ContainerInstance marked(
      ContainerInstance instance,
      ClusterFeatures features,
      MachineReport report,
      boolean hasMembers) {
    List<Attribute> marks = new ArrayList<>();
    if (instance.has(Capabilities.TASK_NETWORK)) {
      features
          .fileSystems()
          .forEach((id, source) ->
              marks.add(attribute(fileSystem(id), report.mounts().contains(source.fingerprint()))));
      features
          .openNetwork()
          .filter(_ -> hasMembers && Capabilities.runsContainers(instance))
          .ifPresent(network ->
              marks.add(attribute(NETWORK, report.hasJoined(network) && report.problem() == null)));
    }
    List<String> former =
        instance.attributes().stream().map(Attribute::name).filter(Provided::isAttribute).toList();
    return former.size() == marks.size() && instance.attributes().containsAll(marks)
        ? instance
        : instance.withoutAttributes(former).withAttributes(marks);
  }

  private static Attribute attribute(String name, boolean isReady) {
    return Attribute.of(name, isReady ? READY : "unavailable");
  }
}
