package dev.ordinal.manager.network;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a cluster that let an application span machines.
 *
 * @param pinsImages the default of {@code versionConsistency}
 * @param network null: it has none
 * @param fileSystems by the IDs that EFS volumes name
 */
public record ClusterFeatures(
    boolean pinsImages,
    @Nullable ClusterNetwork network,
    SortedMap<String, FileSource> fileSystems) {
  /** Those of a cluster that release 0.5.0 or older has created. */
  public static final ClusterFeatures NONE = new ClusterFeatures(false, null, new TreeMap<>());

  public static final int FILE_SYSTEMS_MAX = 50;

  public ClusterFeatures {
    fileSystems = ImmutableSortedMap.copyOf(fileSystems);
  }

  public ClusterFeatures with(@Nullable ClusterNetwork other) {
    return new ClusterFeatures(pinsImages, other, fileSystems);
  }

  /** Returns them with another source of a file system; null removes it. */
  public ClusterFeatures with(String id, @Nullable FileSource source) {
    Preconditions.checkArgument(
        id.matches("[A-Za-z0-9][\\w.-]{0,99}"),
        "the ID of a file system has up to 100 letters, digits and _.-, not '%s'",
        id);
    SortedMap<String, FileSource> all = new TreeMap<>(fileSystems);
    all.compute(id, (_, _) -> source);
    Preconditions.checkArgument(
        all.size() <= FILE_SYSTEMS_MAX,
        "a cluster has at most %s file systems; remove one",
        FILE_SYSTEMS_MAX);
    return new ClusterFeatures(pinsImages, network, all);
  }

  /** The network, if new tasks join it. */
  public Optional<ClusterNetwork> openNetwork() {
    return Optional.ofNullable(network).filter(ClusterNetwork::isOpen);
  }

  /** Whether its machines have anything to set up. */
  public boolean concernsMachines() {
    return network != null || !fileSystems.isEmpty();
  }

  /** Returns the IDs of the definition's file systems that have no source. */
  public List<String> unmapped(TaskDefinition definition) {
    return Provided.fileSystemsOf(definition).filter(id -> !fileSystems.containsKey(id)).toList();
  }

  /** Returns the warning about one of these. */
  public static String warning(String id) {
    return ("The file system %s has no source, so tasks that mount it cannot start. Give it one"
            + " with 'ordinal cluster file-system %1$s --nfs SERVER:/PATH', or with --path. What"
            + " earlier tasks wrote is in the Docker volume %s of their machines.")
        .formatted(id, FileSource.localVolume(id));
  }
}
