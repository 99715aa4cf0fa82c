package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A container that runs a cached image, although its registry may have a newer one.
 *
 * @param cause why it could not be pulled
 */
@Internal
public record OutdatedImage(Task task, Container container, String cause) {
  /** Those of one task. */
  public static Stream<OutdatedImage> of(Task task) {
    return task.progress().containers().stream()
        .flatMap(container ->
            Stream.ofNullable(ContainerWarnings.in(container.reason()).image())
                .filter(warning -> warning.startsWith(ContainerWarnings.OUTDATED))
                .map(warning -> warning.substring(ContainerWarnings.OUTDATED.length()))
                .map(cause -> new OutdatedImage(task, container, cause)));
  }

  /**
   * Those of the service's primary deployment, unless another task has pulled the same digest.
   *
   * @param tasks of the service
   */
  public static List<OutdatedImage> in(Service service, List<Task> tasks) {
    List<Task> live =
        tasks.stream()
            .filter(task -> !task.progress().isToStop() && service.isOfNewest(task))
            .toList();
    List<OutdatedImage> suspects = live.stream().flatMap(OutdatedImage::of).toList();
    if (suspects.isEmpty()) {
      return suspects;
    }
    Set<String> pulled =
        live.stream()
            .flatMap(task -> task.progress().containers().stream())
            .filter(container -> ContainerWarnings.in(container.reason()).image() == null)
            .flatMap(container -> Stream.ofNullable(container.runtime().imageDigest()))
            .collect(Collectors.toSet());
    return suspects.stream()
        .filter(each -> !pulled.contains(each.container.runtime().imageDigest()))
        .toList();
  }

  /** A clause that follows the name of the task. */
  public String description() {
    return "runs a cached copy of %s, which may be outdated, because %s"
        .formatted(container.spec().image(), cause);
  }
}
