package dev.ordinal.manager.network;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a deployment has besides its revision.
 *
 * @param connect null: it does not use Service Connect
 * @param rebalances whether {@code availabilityZoneRebalancing} was enabled when it began
 * @param images the digests that it keeps, by container
 */
public record DeploymentFeatures(
    @Nullable ServiceConnect connect, boolean rebalances, SortedMap<String, Pin> images) {
  public static final DeploymentFeatures NONE =
      new DeploymentFeatures(null, false, new TreeMap<>());

  private static final Pattern DIGEST = Pattern.compile("sha256:[0-9a-f]{64}");

  public DeploymentFeatures {
    images = ImmutableSortedMap.copyOf(images);
  }

  /** The digest of an image, and when a scheduler stored it. */
  public record Pin(String digest, Moment at) {}

  /** Returns them with rebalancing only if it is still enabled, and the deployment is over. */
  public DeploymentFeatures inForce(ManagedService service) {
    return new DeploymentFeatures(
        connect,
        rebalances && service.settings().rebalances() && !service.latest().isInProgress(),
        images);
  }

  public boolean hasAliases() {
    return connect != null && !connect.aliases().isEmpty();
  }

  /**
   * Adds the digests that the deployment's tasks have resolved first.
   *
   * @param byDefault whether a container without {@code versionConsistency} keeps its image
   */
  public DeploymentFeatures pinning(
      TaskDefinition definition, boolean byDefault, List<Task> tasks, Moment now) {
    SortedMap<String, Pin> all = new TreeMap<>(images);
    for (ContainerDefinition container : definition.containerDefinitions()) {
      String setting = container.versionConsistency();
      boolean isWanted = "enabled".equals(setting) || (byDefault && !"disabled".equals(setting));
      if (isWanted && !container.image().contains("@") && !all.containsKey(container.name())) {
        tasks.stream()
            .filter(task -> digest(task, container.name()).isPresent())
            .filter(task -> !usesCache(task, container.name()))
            .min(
                Comparator.comparingLong(
                    task -> Objects.requireNonNullElse(task.progress().startedAt(), now).millis()))
            .flatMap(task -> digest(task, container.name()))
            .ifPresent(digest -> all.put(container.name(), new Pin(digest, now)));
      }
    }
    return new DeploymentFeatures(connect, rebalances, all);
  }

  /**
   * Whether a task of the deployment has resolved another image before the digest was known. A
   * later task does not count: it differs only if its agent could not do better.
   */
  public boolean hasOtherImage(Task task) {
    return images.entrySet().stream()
        .filter(pin -> task.createdAt().millis() < pin.getValue().at().millis())
        .anyMatch(pin ->
            digest(task, pin.getKey())
                .filter(own -> !own.equals(pin.getValue().digest()))
                .isPresent());
  }

  /** Returns whether the pull has failed. The image may then be that of an earlier release. */
  private static boolean usesCache(Task task, String container) {
    return task.progress().containers().stream()
        .filter(each -> each.name().equals(container))
        .flatMap(each -> Stream.ofNullable(each.reason()))
        .anyMatch(reason -> reason.startsWith(Container.CACHED_IMAGE));
  }

  private static Optional<String> digest(Task task, String container) {
    return task.progress().containers().stream()
        .filter(each -> each.name().equals(container))
        .flatMap(each -> Stream.ofNullable(each.runtime().imageDigest()))
        .filter(DIGEST.asMatchPredicate())
        .findFirst();
  }
}
