package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.List;

/**
 * The state machine, as the driver sees it. All calls but {@link #applied} come from one thread,
 * after those of {@link ReplicaDriver#start}. What it throws halts the process.
 */
public interface Applier {
  /** What the state machine has applied when the driver starts. */
  LogPoint applied();

  /**
   * Applies the next slot, without gaps. When this returns, readers see its effects.
   *
   * @param tickets the proposals in the batch, in order; empty if this replica did not propose it.
   *     The applier must answer each of them
   */
  void apply(LoggedEntry logged, List<Long> tickets);

  /**
   * The state machine's position by its own count, comparable between members. It covers every
   * acknowledged command. Thread-safe.
   */
  long reached();
}
