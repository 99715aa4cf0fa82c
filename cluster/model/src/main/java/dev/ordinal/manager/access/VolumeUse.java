package dev.ordinal.manager.access;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;

/**
 * The shared Docker volumes that some work mounts.
 *
 * @param isOfTeam whether it has the limits of a team, and so gets that team's volumes
 */
@Internal
public record VolumeUse(String share, boolean isOfTeam, String family, List<String> volumes) {
  public static VolumeUse of(String share, boolean isOfTeam, TaskDefinition definition) {
    return new VolumeUse(share, isOfTeam, definition.family(), volumesOf(definition));
  }

  public static List<String> volumesOf(TaskDefinition definition) {
    return definition.volumes().stream()
        .filter(each ->
            each.dockerVolumeConfiguration() != null && each.dockerVolumeConfiguration().isShared())
        .map(TaskDefinition.Volume::name)
        .toList();
  }

  /** Returns its share. The default share never becomes a team, so there it is the family. */
  String user() {
    return share.equals(Entitlement.DEFAULT_SHARE) ? SharedVolume.FAMILY + family : share;
  }
}
