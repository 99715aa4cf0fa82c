package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;

/**
 * The outputs of the consensus state machine. Actions are plain values without futures or
 * callbacks; a ticket number identifies a caller. The driver must run them in order. The single
 * {@link Persist} of a step comes last, so even a driver that writes synchronously sends its
 * messages first.
 *
 * <p>A <em>write group</em>, or group for short, is one atomic write of group commit. It is
 * unrelated to the {@code Group} of a transaction. Actions wait for groups because <em>a message
 * may claim only what is already durable</em>.
 */
public sealed interface Action {
  /** No write has to be awaited. Real groups start at 1. */
  long NO_WRITE = 0;

  /**
   * Starts one atomic, synced write; {@link Event.Persisted} reports its completion. Groups are
   * numbered consecutively, and at most {@link Settings#GROUPS_MAX} are in flight.
   */
  record Persist(long writeGroup, List<LogChange> changes) implements Action {
    public Persist {
      changes = List.copyOf(changes);
    }
  }

  /**
   * Sends a message once group {@code after} is durable, or at once for {@link #NO_WRITE}. That
   * group's {@link Persist} may come later in this step, or in a later step.
   */
  record Send(int to, Message message, long after) implements Action {}

  /**
   * Reads decided entries from slots {@code from} through {@code through} and sends them as one
   * {@link Message.CatchUp} with {@code decidedThrough = through}: at least one entry, and as many
   * as fit. All of them are durable. The driver reads the log; the core never does.
   */
  record SendDecided(int to, long from, long through) implements Action {}

  /**
   * Sends a {@link Message.ReadAnswer} with the state machine's <em>current</em> position. The
   * driver fills that in, because the core learns of it later than clients do.
   */
  record SendReadAnswer(int to, Nonce nonce, long slot) implements Action {}

  /**
   * Applies a decided entry. Slots come in order and without gaps; after a start, the first is the
   * one after {@link RecoveredState#decided}. {@code tickets} identifies the entry's proposals in
   * order, and is empty if this replica did not propose it.
   *
   * <p>The state machine gets the entry once group {@code after}, which contains it, is durable
   * here. So after a crash the state is never ahead of the log, even if a quorum of others decided
   * the slot first. {@code after} never decreases from slot to slot.
   */
  record Apply(LoggedEntry logged, List<Long> tickets, long after) implements Action {
    public Apply {
      tickets = List.copyOf(tickets);
    }
  }

  /**
   * Fetches a snapshot at {@code slot} or later from node {@code from}, which has compacted entries
   * that this replica lacks. The action repeats while the entries are missing. Once the snapshot is
   * complete, verified and durable, the replica restarts with it: see {@link Installation}.
   */
  record FetchSnapshot(int from, long slot) implements Action {}

  /** The final answer to a caller whose ticket no {@link Apply} carries. */
  record Answer(long ticket, RequestAnswer verdict) implements Action {}

  /** Reports an event for logs, metrics and tests. */
  record Observe(Observation observation) implements Action {}
}
