package dev.ordinal.manager.catalog;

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
  private static final Pattern RELEASE = Pattern.compile("\\d{1,4}(\\.\\d{1,4})*(-.*)?");

  public ManagerVersion {
    Objects.requireNonNull(address, "address");
    Preconditions.checkArgument(RELEASE.matcher(release).matches(), "'%s' is no release", release);
  }

  /** Of the separate manager that advertises this URL. */
  public static ManagerVersion at(String url, String release) {
    return new ManagerVersion(url.replaceAll("^\\w+://|/.*", ""), null, release);
  }

  public ClusterLevel level() {
    return ClusterLevel.of(release);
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
