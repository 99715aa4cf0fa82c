/** Interprets RocksDB's files and errors, for the log of consensus and the state of the journal. */
@NullMarked
package dev.ordinal.rocksdb;

import org.jspecify.annotations.NullMarked;
