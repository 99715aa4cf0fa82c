package dev.ordinal.client;

/**
 * What a replica says about the store's feature level and disks.
 *
 * @param featureLevel the oldest version of Ordinal that can serve this store, such as {@code 0.3}
 */
public record ReplicaHealth(String featureLevel, StoreSpace space) {}
