package dev.ordinal.client;

/**
 * A row with the creation order ID and the write count of its key.
 *
 * @param createdAt the transaction that created the key; it did not exist before
 * @param writes the number of writes since, including that one. For a key created before the store
 *     counted writes, the count starts at its oldest known version
 */
public record KeyInfo(Row row, OrderId createdAt, long writes) {}
