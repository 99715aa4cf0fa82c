/**
 * The write path: {@code CommitPipeline} checks commands and proposes them to consensus.
 *
 * <h2>How a put reaches the disk</h2>
 *
 * <ol>
 *   <li><b>Event loop.</b> {@code rpc.commit} cuts the encoded transaction out of the request.
 *       {@code CommitPipeline} decodes and authorizes it, aborts it early if it must conflict, and
 *       checks the quotas. {@code StoreReplica} queues the encoded bytes for consensus.
 *   <li><b>Consensus thread.</b> The leader packs the queued commands into one log entry, for the
 *       next slot (Raft: log index). It sends the entry to the followers while it writes it to its
 *       own log.
 *   <li><b>Log writer, on each replica.</b> The entry is appended to the consensus log and synced.
 *       A replica acknowledges the entry only after that sync.
 *   <li><b>Consensus thread.</b> A quorum has synced the entry, so the slot is decided (Raft:
 *       committed). <b>From here on the put survives crashes.</b> It has no outcome yet.
 *   <li><b>Apply thread, on each replica.</b> {@code JournalApplier} runs the slot through the
 *       state machine. The transaction is validated, and either commits with the next order ID
 *       (etcd: revision) or is refused. Reads can now see it, and the leader answers the client
 *       through its {@code PendingCommit}.
 *   <li><b>Background threads of the journal.</b> The new row is written to RocksDB and flushed
 *       later. The state has no write-ahead log of its own: after a crash, the consensus log is
 *       replayed from the last flush.
 * </ol>
 *
 * <p>One slot holds many transactions, and only those that commit get an order ID. On one or two
 * cores, several of these roles share a thread. docs/internals/commit-path.md has the details.
 */
@NullMarked
package dev.ordinal.server.commit;

import org.jspecify.annotations.NullMarked;
