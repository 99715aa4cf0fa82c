package dev.ordinal.client;

import java.util.Optional;

/**
 * What a replica says about the store's feature level, disks, backups and latency.
 *
 * @param featureLevel the oldest version of Ordinal that can serve this store, such as {@code 0.3}
 * @param lastBackup empty if none was made
 */
public record ReplicaHealth(
    String featureLevel,
    StoreSpace space,
    Optional<BackupStatus> lastBackup,
    CommitTimes commitTimes) {}
