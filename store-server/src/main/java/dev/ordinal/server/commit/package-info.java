/**
 * The write path: {@code CommitPipeline} checks commands and proposes them to consensus.
 *
 * <h2>How a put reaches the disk</h2>
 *
 * <ol>
 *   <li><b>Event loop.</b> {@code StreamedCommits} or {@code UnaryCommit} cuts the encoded
 *       transaction out of the request. {@code CommitPipeline} decodes and authorizes it, aborts it
 *       early if it must conflict, and checks the quotas. {@code Admission} hands the encoded bytes
 *       to consensus when it is their turn, which is at once unless the store is saturated.
 *   <li><b>Consensus thread.</b> The leader's {@code Proposer} packs the queued commands into one
 *       log entry, for the next slot (Raft: log index). The entry goes to the followers while the
 *       leader writes it to its own log.
 *   <li><b>Log writer, on each replica.</b> {@code LogWriter} appends the entry to the consensus
 *       log, {@code RocksLog}, and syncs it. A replica acknowledges the entry only after that sync.
 *   <li><b>Consensus thread.</b> {@code Proposer.decide} finds that a quorum has synced the entry
 *       in the leader's ballot, so the slot is decided (Raft: committed). <b>That quorum's sync
 *       makes the put survive crashes.</b> It has no outcome yet.
 *   <li><b>Apply thread, on each replica.</b> {@code JournalApplier} runs the slot through the
 *       state machine. The transaction is validated, and either commits with the next order ID
 *       (etcd: revision) or is refused. {@code StateWriter} buffers its changes on the heap. Reads
 *       can now see it, and the leader answers the client through its {@code PendingCommit}.
 *   <li><b>Background threads of the journal.</b> {@code Upkeep} has {@code StateWriter} write the
 *       buffer to RocksDB, and later flush it. {@code SavePolicy} decides when.
 * </ol>
 *
 * <p>The state has no write-ahead log of its own. After a crash, {@code Recovery} replays the
 * consensus log from the last flush through the decided slot recorded on disk. That record lags, so
 * an acknowledged put may still be in the log's undecided tail. Every new leader adopts it from a
 * quorum, and it is applied once a leader decides it again.
 *
 * <p>One slot holds many transactions, and only those that commit get an order ID. On one or two
 * cores, several of these roles share a thread. docs/internals/storage.md has the details.
 */
@NullMarked
package dev.ordinal.server.commit;

import org.jspecify.annotations.NullMarked;
