/**
 * Where the state is kept: as rows of a database, which is RocksDB or, for runs in one thread, the
 * heap. Nothing here decides anything about transactions.
 */
@NullMarked
package dev.ordinal.journal.store;

import org.jspecify.annotations.NullMarked;
