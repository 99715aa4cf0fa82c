package dev.ordinal.node.folder;

import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.format.PassphraseSeal;
import java.time.Duration;
import java.util.UUID;

/**
 * How the servers back their cluster up.
 *
 * @param keep how much of the past can be restored
 * @param key encrypts the data
 * @param seal encrypts the cluster's keys, and {@code key} among them
 */
public record BackupPlan(
    PortableDestination destination, Duration keep, String key, PassphraseSeal seal) {
  public BackupPlan at(PortableDestination other) {
    return new BackupPlan(other, keep, key, seal);
  }

  /** The folder with the data of one history. */
  public PortableDestination folderOf(UUID history) {
    return destination.resolve(history.toString());
  }

  @Override
  public String toString() {
    return "the backup in " + destination;
  }
}
