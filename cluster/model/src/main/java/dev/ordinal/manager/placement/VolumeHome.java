package dev.ordinal.manager.placement;

import com.google.common.collect.ImmutableSortedSet;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An instance that has data of a service in {@link LocalVolumes}.
 *
 * @param machine the name of its host, which outlasts the record of the instance
 * @param volumes empty if the user has given the data up
 * @param tasks how many of the service's tasks belong there
 * @param idle how many more belonged there before the service shrank
 * @param since when the data was first seen, or given up
 */
@Internal
public record VolumeHome(
    String cluster,
    String service,
    String instance,
    String machine,
    SortedSet<String> volumes,
    int tasks,
    int idle,
    Moment since) {
  public VolumeHome {
    volumes = ImmutableSortedSet.copyOf(volumes);
  }

  public boolean isReleased() {
    return volumes.isEmpty();
  }

  public VolumeHome released(Moment now) {
    return new VolumeHome(cluster, service, instance, machine, new TreeSet<>(), 0, 0, now);
  }

  /** Returns it with another number of tasks. The difference comes from the idle ones. */
  public VolumeHome withTasks(int count) {
    int rest = Math.max(0, tasks + idle - count);
    return new VolumeHome(cluster, service, instance, machine, volumes, count, rest, since);
  }

  public boolean hasAny(Set<String> wanted) {
    return !Collections.disjoint(volumes, wanted);
  }

  /** Returns whether a deleted service of the same name has left the data. */
  public boolean predates(Service present) {
    return since.millis() < present.createdAt().millis();
  }

  /** Names the instance for people. */
  public String place() {
    return "instance "
        + Phrases.shortId(instance)
        + (machine.isEmpty() ? "" : " (" + machine + ")");
  }

  /** Names the volumes for people. */
  public String data() {
    return (volumes.size() == 1 ? "the volume " : "the volumes ")
        + Phrases.some(List.copyOf(volumes));
  }

  /** Returns the command that gives the data up. */
  public String releaseCommand() {
    return "'ordinal cluster volume%s --release %s --instance %s'"
        .formatted(
            cluster.equals(Cluster.nameIn(null)) ? "" : " --cluster " + cluster,
            service,
            Phrases.shortId(instance));
  }
}
