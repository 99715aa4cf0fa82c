package dev.ordinal.manager.catalog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.google.common.base.Preconditions;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The release of a server or of a separate manager.
 *
 * @param address {@code HOST:PORT} of the manager, which identifies it across restarts
 * @param server the name of its node; null: it is a separate manager
 */
@Internal
public record ManagerVersion(String address, @Nullable String server, String release) {
  /** Stands for the release of a program that is too old to announce one. */
  public static final String UNKNOWN = "0.0";

  private static final Pattern RELEASE = Pattern.compile("\\d{1,4}(\\.\\d{1,4})*(-.*)?");

  public ManagerVersion {
    Objects.requireNonNull(address, "address");
    Preconditions.checkArgument(RELEASE.matcher(release).matches(), "'%s' is no release", release);
  }

  /** Of the separate manager that advertises this URL. */
  public static ManagerVersion at(String url, String release) {
    return new ManagerVersion(url.replaceAll("^\\w+://|/.*", ""), null, release);
  }

  /** Returns its level. One that is not {@linkplain #isSupported supported} has the lowest. */
  public ClusterLevel level() {
    return ClusterLevel.of(release).orElse(ClusterLevel.OLDEST);
  }

  /** Whether it can run beside this release. */
  @JsonIgnore
  public boolean isSupported() {
    return ClusterLevel.of(release).isPresent();
  }

  /** Tells the operator of a manager that is not supported how to upgrade. */
  public String upgradePath() {
    return ("The manager at %s is older than %s, and cannot run beside %s. Upgrade all servers and"
            + " managers to %2$s first, or stop them all before you start %3$s.")
        .formatted(address, ClusterLevel.OLDEST.number(), ClusterLevel.OWN_RELEASE);
  }

  /** Names the machine and its release, and says what to do. */
  String advice() {
    return server == null
        ? ("the manager at %s has release %s. Upgrade it first. If it is gone, run"
                + " 'ordinal cluster versions --remove %1$s'.")
            .formatted(address, release)
        : ("the server %s has release %s. Upgrade it first. If it is gone, run"
                + " 'ordinal node remove %1$s'.")
            .formatted(server, release);
  }
}
