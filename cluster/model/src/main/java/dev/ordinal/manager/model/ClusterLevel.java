package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * The feature level of the clusters in a store: what all servers and managers can do. It falls when
 * an older one comes, and gates only new use.
 */
@Internal
public enum ClusterLevel {
  /** Release 0.3.0 or older. */
  V0_3,
  /** Precedence, reservations and quotas. */
  V0_4,
  /** Tasks that wait for room, the archive, and the options of jobs. */
  V0_5,
  /** Teams, custom schedulers, the network, file systems and scaling. */
  V0_6,
  /** Names and volumes that teams own. */
  V0_7;

  /** The release of this program. */
  public static final String OWN_RELEASE = "0.10.0";

  public static final ClusterLevel OWN = of(OWN_RELEASE);

  /** Returns the level of a release, such as {@code 0.6.1} or {@code 0.7.0-rc1}. */
  public static ClusterLevel of(String release) {
    Version given = Version.parse(release.replaceFirst("-.*", ""));
    return Stream.of(values())
        .filter(level -> Version.parse(level.number()).compareTo(given) <= 0)
        .max(Comparator.naturalOrder())
        .orElse(V0_3);
  }

  /** Such as {@code 0.7}. */
  public String number() {
    return name().substring(1).replace('_', '.');
  }

  public boolean includes(ClusterLevel other) {
    return compareTo(other) >= 0;
  }
}
