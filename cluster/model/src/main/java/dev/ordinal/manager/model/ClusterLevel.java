package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The feature level of the clusters in a store: what all servers and managers can do. It falls when
 * an older one comes, and gates only new use.
 */
@Internal
public enum ClusterLevel {
  /** The oldest release whose managers can run beside this one. */
  V0_9,

  V0_10;

  /** The release of this program. */
  public static final String OWN_RELEASE = "0.10.0";

  public static final ClusterLevel OWN = of(OWN_RELEASE).orElseThrow();

  public static final ClusterLevel OLDEST = V0_9;

  /**
   * Returns the level of a release, such as {@code 0.9.1} or {@code 0.10.0-rc1}. Empty: the release
   * is too old to run beside this one.
   */
  public static Optional<ClusterLevel> of(String release) {
    Version given = Version.parse(release.replaceFirst("-.*", ""));
    return Stream.of(values())
        .filter(level -> Version.parse(level.number()).compareTo(given) <= 0)
        .max(Comparator.naturalOrder());
  }

  /** Such as {@code 0.10}. */
  public String number() {
    return name().substring(1).replace('_', '.');
  }

  public boolean includes(ClusterLevel other) {
    return compareTo(other) >= 0;
  }
}
