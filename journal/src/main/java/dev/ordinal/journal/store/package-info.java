/**
 * Where the state is kept: as rows of a database, which is RocksDB or, for runs in one thread, the
 * heap. A plain twin in memory is the model of the tests. Nothing here decides anything about
 * transactions.
 */
@NullMarked
package dev.ordinal.journal.store;

import org.jspecify.annotations.NullMarked;
