package dev.ordinal.server.backup;

import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Describes the store that a restore makes. Restores on separate machines must differ only in
 * {@code folders}, and must read the same base. Throws {@link ConfigRefused} if it is inconsistent.
 *
 * @param cluster a new ID, for this restore only. The history's ID is derived from it
 * @param folders by node ID, the data directories to make on this machine
 * @param profile null: that of the saved store
 * @param order the order ID whose state is restored
 * @param archiveEnd must {@linkplain Beginnings#covers cover} every order ID that is known, in any
 *     history
 * @param margin the new store begins this far above {@code archiveEnd}
 */
public record RestorePlan(
    UUID cluster,
    Members members,
    Map<Integer, Path> folders,
    @Nullable Profile profile,
    long order,
    long archiveEnd,
    long margin) {
  /** Leaves space for the margin and for commits. */
  private static final long END_MAX = 1L << 62;

  public RestorePlan {
    folders = Collections.unmodifiableMap(new TreeMap<>(folders));
    if (folders.isEmpty() || !members.nodes().containsAll(folders.keySet())) {
      throw new ConfigRefused(
          "the nodes to restore, %s, must be some of the members %s"
              .formatted(folders.keySet(), members.nodes()));
    }
    long distinct =
        folders.values().stream().map(dir -> dir.toAbsolutePath().normalize()).distinct().count();
    if (distinct < folders.size()) {
      throw new ConfigRefused("each node needs a directory of its own, got " + folders);
    }
    if (order < 0 || !Beginnings.covers(archiveEnd, order) || archiveEnd > END_MAX) {
      throw new ConfigRefused(
          "order ID %d must be from 0 to the backup's end, %d, and that at most 2^62"
              .formatted(order, archiveEnd));
    }
  }

  /** A plan with the margin {@link Beginnings#ORDER_MARGIN}. */
  public RestorePlan(
      UUID cluster,
      Members members,
      Map<Integer, Path> folders,
      @Nullable Profile profile,
      long order,
      long archiveEnd) {
    this(cluster, members, folders, profile, order, archiveEnd, Beginnings.ORDER_MARGIN);
  }

  /** For a source that has given out no order ID after {@code archiveEnd}. */
  public RestorePlan withoutMargin() {
    return new RestorePlan(cluster, members, folders, profile, order, archiveEnd, 0);
  }
}
