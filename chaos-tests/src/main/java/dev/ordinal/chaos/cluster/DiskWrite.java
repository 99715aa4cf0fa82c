package dev.ordinal.chaos.cluster;

import dev.ordinal.journal.store.RowBatch;
import dev.ordinal.journal.store.StateFamily;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** The kinds of writes that a {@link DiskFault} can affect. */
public enum DiskWrite {
  /** Entries and promises, into the log. */
  LOG,
  /**
   * A write that removes entries from the log: its beginning, a tail that another leader replaces,
   * or all of it when a snapshot is installed.
   */
  LOG_CUT,
  /** A save: records, sessions and leases go into the database of the state. */
  STATE,
  /** The first step of a checkpoint: versions that were superseded. */
  STATE_SUPERSEDED,
  /** The second step of a checkpoint: the newest versions, and its order ID. */
  STATE_NEWEST,
  /** The state is made durable, at least every 30 s. */
  STATE_FLUSH,
  /** Values are copied out of collected records, before these are dropped. */
  STATE_VALUES,
  /** Generations of the past are taken off the list, or their files are dropped. */
  STATE_COLLECT,
  /** A message for people, on standard error. Only {@link DiskFault#HUNG} affects it. */
  OUTPUT;

  private static final byte[] HEAD_ROW = "head".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] LAYOUT_ROW = "layout".getBytes(StandardCharsets.US_ASCII);

  /** Which kind of write to the state {@code rows} are, by the layout in journal/README.md. */
  public static DiskWrite of(RowBatch rows) {
    List<RowBatch.Edit> edits = rows.edits();
    if (edits.getLast().family() == StateFamily.SUPERSEDED) {
      return STATE_SUPERSEDED;
    }
    if (Arrays.equals(edits.getLast().row(), HEAD_ROW)) {
      return STATE;
    }
    if (Arrays.equals(edits.getLast().row(), LAYOUT_ROW)) {
      return STATE_VALUES;
    }
    return edits.getFirst().family() == StateFamily.NEWEST ? STATE_NEWEST : STATE_COLLECT;
  }
}
