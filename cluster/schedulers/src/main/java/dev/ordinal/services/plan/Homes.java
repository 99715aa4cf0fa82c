package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.placement.VolumeHome;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The instances that have data of one service.
 *
 * @param known with the released ones
 * @param volumes returns the volumes that hold its tasks of the definition with an ARN
 * @param sharing returns the homes of any service that have one of these volumes
 */
public record Homes(
    List<VolumeHome> known,
    Function<String, SortedSet<String>> volumes,
    Function<Set<String>, List<VolumeHome>> sharing) {
  public static final Homes NONE = new Homes(List.of(), _ -> new TreeSet<>(), _ -> List.of());

  public Homes {
    known = List.copyOf(known);
  }

  /** Whether the newest deployment is bound to any of them. */
  public boolean bind(Service service) {
    return !known.isEmpty() && !having(volumes.apply(service.taskDefinition())).isEmpty();
  }

  List<VolumeHome> having(Set<String> wanted) {
    return known.stream().filter(each -> each.hasAny(wanted)).toList();
  }
}
