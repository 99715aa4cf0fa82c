/**
 * Prefix Multi-Paxos as a deterministic state machine, with {@link
 * dev.ordinal.consensus.core.Event} as input and {@link dev.ordinal.consensus.core.Action} as
 * output. It has no threads, clocks, I/O, logging or randomness of its own. PURE.
 *
 * <p>For readers who know Raft: a <em>ballot</em> is a term, a <em>slot</em> a log index,
 * <em>decided</em> means committed, the <em>tail</em> is the uncommitted suffix of the log, and the
 * <em>base</em> is its compaction point. {@code docs/internals/protocol.md} has the rules R1 to
 * R11.
 */
@NullMarked
package dev.ordinal.consensus.core;

import org.jspecify.annotations.NullMarked;
