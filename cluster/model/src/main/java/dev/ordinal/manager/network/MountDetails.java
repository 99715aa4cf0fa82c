package dev.ordinal.manager.network;

import com.google.common.collect.ImmutableSortedMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an agent of 0.10.0 or later adds to its {@link MachineReport}.
 *
 * @param mountPoints the fingerprints of the sources whose path is a mount
 * @param plainFolders those whose path is a folder of a local disk
 * @param recovering those that have failed in the last minutes
 * @param deadMounts by the ID of their task
 */
public record MountDetails(
    List<String> mountPoints,
    List<String> plainFolders,
    List<String> recovering,
    SortedMap<String, DeadMount> deadMounts) {
  public static final MountDetails NONE =
      new MountDetails(List.of(), List.of(), List.of(), new TreeMap<>());

  private static final String NAME = "[\\w.-]{1,128}";

  /** Further tasks are listed when these have left. */
  private static final int TASKS_MAX = 250;

  /** Cuts what is too long, because managers store it. */
  public MountDetails {
    mountPoints = bounded(mountPoints);
    plainFolders = bounded(plainFolders);
    recovering = bounded(recovering);
    deadMounts =
        ImmutableSortedMap.copyOf(
            deadMounts.entrySet().stream()
                .filter(each -> each.getKey().matches(NAME))
                .limit(TASKS_MAX)
                .toList());
  }

  private static List<String> bounded(List<String> fingerprints) {
    return fingerprints.stream()
        .filter(each -> each.matches(NAME))
        .limit(ClusterFeatures.FILE_SYSTEMS_MAX)
        .toList();
  }
}
