package dev.ordinal.consensus.driver;

/** The snapshots that replace the compacted log. Called on the consensus thread; never blocks. */
public interface Snapshots {
  /**
   * The slot through which the log may be compacted: the state is durable that far, and no outgoing
   * snapshot needs those entries.
   */
  long compactableThrough();

  /**
   * Fetches a snapshot from node {@code from}, which is compacted through {@code slot}. Called
   * repeatedly until this replica has reached that slot.
   */
  void fetch(int from, long slot);
}
