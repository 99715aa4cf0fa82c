package dev.ordinal.server.data;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.consensus.log.Identity;
import dev.ordinal.server.config.Profile;
import java.nio.file.Path;
import java.util.UUID;

/** What a new node must be formatted with, so that the members of a store accept it. */
public record StoreLineage(UUID cluster, UUID history, Profile profile) {
  /** Reads it from the data directory of a member, which may be running. */
  public static StoreLineage of(Path dir) {
    Identity identity = DataDirectory.identify(dir);
    return new StoreLineage(identity.clusterId(), identity.historyId(), Formatting.profile(dir));
  }
}
