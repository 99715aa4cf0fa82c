package dev.ordinal.manager.protocol;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that an agent should run or stop.
 *
 * @param seqNum ascending; a new task waits for those that an earlier payload stops
 * @param generatedAt milliseconds since 1970
 */
public record PayloadMessage(
    String clusterArn,
    String containerInstanceArn,
    String messageId,
    long seqNum,
    long generatedAt,
    List<OfTask> tasks) {
  public static final String TYPE = "PayloadMessage";

  /** One task. Only {@code desiredStatus} ever changes. */
  public record OfTask(
      String arn,
      String family,
      String version,
      TaskStatus desiredStatus,
      String overrides,
      List<TaskDefinition.Volume> volumes,
      List<OfContainer> containers) {}

  /**
   * One container.
   *
   * @param overrides JSON as a string
   */
  public record OfContainer(
      String name,
      String image,
      int cpu,
      int memory,
      boolean essential,
      @Nullable List<String> entryPoint,
      @Nullable List<String> command,
      SortedMap<String, String> environment,
      List<String> links,
      List<ContainerDefinition.PortMapping> portMappings,
      List<ContainerDefinition.MountPoint> mountPoints,
      List<ContainerDefinition.VolumeFrom> volumesFrom,
      String overrides,
      DockerConfig dockerConfig) {}

  /** Objects of the Docker API, as JSON strings. */
  public record DockerConfig(String version, String config, String hostConfig) {}
}
