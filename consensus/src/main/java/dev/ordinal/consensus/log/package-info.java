/**
 * The durable log of a node: the {@link dev.ordinal.consensus.log.LogStore} interface, its RocksDB
 * and in-memory implementations, and the identity of a data directory. It is the only package of
 * consensus that uses RocksDB, and it has no protocol logic.
 */
@NullMarked
package dev.ordinal.consensus.log;

import org.jspecify.annotations.NullMarked;
