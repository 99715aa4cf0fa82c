package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the reason of a container that has not failed.
 *
 * @param image begins with {@link Container#CACHED_IMAGE}; null: its pull has not failed
 * @param check what its checks from outside have found; null: nothing to mention
 */
@Internal
public record ContainerWarnings(@Nullable String image, @Nullable String check) {
  /** How {@code image} begins if the registry may have a newer one. */
  public static final String OUTDATED = Container.CACHED_IMAGE + "the image may be outdated: ";

  /** Separates the findings of the ports in {@code check}. */
  public static final String BETWEEN_CHECKS = "; ";

  /** Follows the URL in a finding that is no failure. */
  public static final String PASSES = " passes ";

  private static final String CHECK = "HealthCheck: ";
  private static final ContainerWarnings NONE = new ContainerWarnings(null, null);

  /** The reason of a failure has none. */
  public static ContainerWarnings in(@Nullable String reason) {
    if (reason != null && reason.startsWith(CHECK)) {
      return new ContainerWarnings(null, reason.substring(CHECK.length()));
    } else if (reason == null || !reason.startsWith(Container.CACHED_IMAGE)) {
      return NONE;
    }
    String[] parts = reason.split("; " + CHECK, 2);
    return new ContainerWarnings(parts[0], parts.length > 1 ? parts[1] : null);
  }

  boolean isEmpty() {
    return equals(NONE);
  }

  public @Nullable String reason() {
    if (check == null) {
      return image;
    }
    return image == null ? CHECK + check : image + "; " + CHECK + check;
  }

  /**
   * Returns a container's reason after a report. A report of its health replaces the findings of
   * its checks. The warning about its image stays, as an agent forgets that when it restarts.
   */
  static @Nullable String after(@Nullable String stored, TaskReport.OfContainer report) {
    ContainerWarnings before = in(stored);
    ContainerWarnings told = in(report.reason());
    if (before.isEmpty() || (report.reason() != null && told.isEmpty())) {
      return report.reason() != null ? report.reason() : stored;
    }
    return new ContainerWarnings(
            told.image != null ? told.image : before.image,
            report.runtime().healthStatus() != null ? told.check : before.check)
        .reason();
  }
}
