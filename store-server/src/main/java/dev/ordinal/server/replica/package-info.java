/**
 * Connects consensus, which orders opaque bytes, to the journal, which is the state machine. {@code
 * StoreReplica} hands proposals to consensus, and {@code JournalApplier} applies decided slots and
 * returns their outcomes. The package {@code commit} describes the whole write path.
 */
@NullMarked
package dev.ordinal.server.replica;

import org.jspecify.annotations.NullMarked;
