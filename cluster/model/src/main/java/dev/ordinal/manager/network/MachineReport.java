package dev.ordinal.manager.network;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an agent says about the network and the file systems of its machine.
 *
 * @param subnet the one that it has set up; null: it has not joined the network
 * @param problem why its part of the network is not as it should be
 * @param brokenPaths by the ID of the instance that they lead to
 * @param mounts the fingerprints of the sources that it can mount
 * @param failedMounts why it cannot mount the others, by their fingerprints; and under the name of
 *     a {@linkplain FileSource#localVolume local volume}, where the files are that a source now
 *     hides
 */
public record MachineReport(
    @Nullable Cidr subnet,
    @Nullable String problem,
    SortedMap<String, PathFault> brokenPaths,
    List<String> mounts,
    SortedMap<String, String> failedMounts,
    MountDetails details) {
  public static final String TYPE = "OrdinalMachineReport";
  public static final int PATHS_MAX = 32;
  private static final int TEXT_MAX = 400;

  public static final MachineReport NONE = ofNetwork(null, null, new TreeMap<>());

  /** Cuts what is too long, because managers store it. */
  public MachineReport {
    problem = problem == null ? null : cut(problem);
    brokenPaths = first(PATHS_MAX, brokenPaths);
    mounts =
        mounts.stream().limit(ClusterFeatures.FILE_SYSTEMS_MAX).map(MachineReport::cut).toList();
    failedMounts =
        first(
            ClusterFeatures.FILE_SYSTEMS_MAX,
            Maps.transformValues(failedMounts, MachineReport::cut));
    details = Objects.requireNonNullElse(details, MountDetails.NONE);
  }

  /** Creates a report about the network alone. */
  public static MachineReport ofNetwork(
      @Nullable Cidr subnet, @Nullable String problem, SortedMap<String, PathFault> brokenPaths) {
    return new MachineReport(
        subnet, problem, brokenPaths, List.of(), new TreeMap<>(), MountDetails.NONE);
  }

  /** Returns it with other findings about the file systems. */
  public MachineReport with(
      List<String> passed, SortedMap<String, String> failed, MountDetails others) {
    return new MachineReport(subnet, problem, brokenPaths, passed, failed, others);
  }

  /** Returns it without the plain folders whose sources other machines have really mounted. */
  public MachineReport beside(Set<String> mountedElsewhere) {
    List<String> unmounted =
        details.plainFolders().stream().filter(mountedElsewhere::contains).toList();
    SortedMap<String, String> failed = new TreeMap<>(failedMounts);
    unmounted.forEach(each ->
        failed.put(each, "its path is a mount on other machines, but not on this one; mount it"));
    return with(
        mounts.stream().filter(each -> !unmounted.contains(each)).toList(), failed, details);
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), TEXT_MAX));
  }

  private static <T> SortedMap<String, T> first(int count, SortedMap<String, T> all) {
    SortedMap<String, T> kept = new TreeMap<>();
    all.entrySet().stream()
        .limit(count)
        .forEach(each -> kept.put(cut(each.getKey()), each.getValue()));
    return ImmutableSortedMap.copyOf(kept);
  }

  public boolean hasJoined(ClusterNetwork network) {
    return subnet != null && network.range().contains(subnet);
  }
}
