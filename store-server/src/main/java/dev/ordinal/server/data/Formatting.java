package dev.ordinal.server.data;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.store.RocksStateStore;
import dev.ordinal.journal.store.StateOwner;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.files.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Makes the data directories of new nodes. */
public final class Formatting {
  /**
   * The file with the profile. A rebuilt state needs it, because outcomes depend on its horizon.
   */
  static final String PROFILE = "profile";

  static final String STATE = "state";

  private Formatting() {}

  /** Makes {@code dir} the directory of one of the first {@code members} of a new cluster. */
  public static void founder(Path dir, UUID cluster, int node, Members members, Profile profile) {
    Identity identity = founderIdentity(cluster, node, members);
    make(dir, identity, firstConfiguration(identity, members), profile);
    LastAddresses.remember(dir, members);
  }

  /** The identity of one of the first {@code members} of a new cluster. */
  public static Identity founderIdentity(UUID cluster, int node, Members members) {
    return Identity.founder(cluster, firstHistory(cluster), node, members.nodes());
  }

  static Configuration firstConfiguration(Identity founder, Members members) {
    return founder.firstConfiguration(of -> members.member(of).toString());
  }

  /**
   * Formats {@code dir} for a node that joins an existing cluster.
   *
   * @param history the cluster's current history; null if that is still its first
   */
  public static void newcomer(
      Path dir, UUID cluster, @Nullable UUID history, int node, Profile profile) {
    UUID entered = history == null ? firstHistory(cluster) : history;
    newcomer(dir, Identity.newcomer(cluster, entered, node), profile);
  }

  static void newcomer(Path dir, Identity identity, Profile profile) {
    make(dir, identity, Configuration.NONE, profile);
  }

  /**
   * Writes the identity last. An interrupted format thus leaves an unformatted directory, and a
   * missing state in a formatted one is damage.
   */
  private static void make(Path dir, Identity identity, Configuration first, Profile profile) {
    RestoredFolder.requireFinished(dir);
    DataDirectory.requireUnformatted(dir);
    try {
      DataDirectory.create(dir);
      state(dir, identity, profile);
      Folders.replace(dir.resolve(PROFILE), profile.label() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException("cannot format " + dir, e);
    }
    DataDirectory.format(dir, identity, first);
  }

  /** Creates an empty state. */
  static void state(Path dir, Identity identity, Profile profile) {
    RocksStateStore.format(
        dir.resolve(STATE),
        bits(identity.clusterId()),
        Head.initial(bits(identity.historyId()), profile.horizon()));
  }

  /** Whether {@code dir} names a profile; an unformatted directory does not. */
  public static boolean hasProfile(Path dir) {
    return Files.exists(dir.resolve(PROFILE));
  }

  /** The profile that {@code dir} was formatted with. */
  public static Profile profile(Path dir) {
    Path file = dir.resolve(PROFILE);
    try {
      return Profile.valueOf(Files.readString(file).strip().toUpperCase(Locale.ROOT));
    } catch (IOException | IllegalArgumentException e) {
      throw new ConfigRefused(
          ("%s does not name the profile that this node was formatted with: write small"
                  + " or large into it")
              .formatted(file));
    }
  }

  /** Derived from the cluster ID, so that members formatted separately agree on it. */
  private static UUID firstHistory(UUID cluster) {
    return UUID.nameUUIDFromBytes(("first history of " + cluster).getBytes(StandardCharsets.UTF_8));
  }

  /** The cluster and history that the state of this node must belong to. */
  public static StateOwner owner(Identity identity) {
    return new StateOwner(bits(identity.clusterId()), bits(identity.historyId()));
  }

  /** Shortens an ID to 64 bits, which is enough for comparisons. Never 0, which means none. */
  public static long bits(UUID id) {
    return id.getMostSignificantBits() | 1;
  }
}
