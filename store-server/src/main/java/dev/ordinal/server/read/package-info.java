/**
 * Decides which MVCC snapshot a read sees, and waits until this replica has it. An order ID names a
 * snapshot, as a revision does in etcd.
 *
 * <p>Every replica serves reads. For a linearizable read, {@code ReadCoordinator} gets a read index
 * from the leader, as in Raft, and waits until that slot is applied here. A read with bounded
 * staleness reuses a recent read index.
 *
 * <p>{@code HotKeyQueue} orders the clients that retry a read-modify-write of one contended key.
 */
@NullMarked
package dev.ordinal.server.read;

import org.jspecify.annotations.NullMarked;
