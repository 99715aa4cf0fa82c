package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;

/**
 * The state machine, as the driver sees it. What it throws halts the process.
 *
 * <p>Calls of {@link #apply} never overlap, and each sees the effects of the one before. They come
 * from different threads: first from the caller of {@link ReplicaDriver#start}, which replays the
 * log, and then from the apply thread or the consensus thread (see {@link ApplyRunner}).
 */
public interface Applier {
  /** What the state machine has applied when the driver starts. */
  LogPoint applied();

  /**
   * The next slot was decided, and will be applied after all earlier ones. The consensus thread
   * calls it, so it must not block.
   */
  default void decided(LoggedEntry logged, List<Long> tickets) {}

  /**
   * Applies the next slot, without gaps. When this returns, readers see its effects.
   *
   * @param tickets the proposals in the batch, in order; empty if this replica did not propose it.
   *     The applier must answer each of them
   */
  void apply(LoggedEntry logged, List<Long> tickets);

  /**
   * As {@link #apply}, but only if that is sure to be quick; returns whether it was applied. The
   * consensus thread calls it for small entries, and sends no heartbeat meanwhile.
   */
  default boolean applyIfQuick(LoggedEntry logged, List<Long> tickets) {
    return false;
  }

  /**
   * The state machine's current revision (the journal's order ID), which is comparable between
   * members. It covers every command that this replica has acknowledged. The consensus thread calls
   * it, possibly during an {@link #apply}.
   */
  long reached();
}
