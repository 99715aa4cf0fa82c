package dev.ordinal.server.quota;

import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;

/**
 * How full a store is.
 *
 * @param usedBytes the largest state of any member
 * @param quotaBytes the size of the state at which the store is full
 * @param limitingNode the member whose disk gives the quota; 0: an operator's setting does
 */
public record DiskSpace(Level level, long usedBytes, long quotaBytes, int limitingNode, Room room) {
  /** A full store takes writes again below this share of its quota, so that it does not flap. */
  static final double RESUME_SHARE = 0.95;

  private static final String HELD =
      ". A hold retains old versions: 'ordinal journal floor' lists the holds, and"
          + " 'ordinal journal release NAME' must end them first";

  /** A store that is {@code FULL} refuses transactions that add data. */
  public enum Level {
    OK,
    NEARLY_FULL,
    FULL
  }

  /**
   * The bytes of commands that the disks can take for certain; negative if they can take none.
   *
   * @param isCompacting whether a member's compaction takes the room for deletes at present
   */
  public record Room(long forWrites, long forDeletes, boolean isCompacting) {}

  /**
   * Whether {@code transaction} counts as a delete. Any other one adds data, if only its record in
   * the journal. A delete may also change counters, to give back what the deleted keys had taken.
   */
  public static boolean isDelete(Transaction transaction) {
    return transaction.hasOperation(each ->
        each instanceof Operation.Delete
            || each instanceof Operation.DeleteRange
            || each instanceof Operation.DeleteHolders)
        && !transaction.hasOperation(each ->
            each instanceof Operation.Put
                || each instanceof Operation.UpdateValue
                || each instanceof Operation.Reallocate
                || each instanceof Operation.CreateCounter
                || each instanceof Operation.CreatePool);
  }

  /**
   * The figures, and the commands that make room.
   *
   * @param isHeld whether a hold keeps the floor from rising
   */
  public String advice(boolean isHeld) {
    boolean isSet = limitingNode == 0;
    String figures =
        "its state takes %d MiB of a quota of %d MiB, %s"
            .formatted(
                usedBytes >> 20,
                quotaBytes >> 20,
                isSet ? "set by an operator" : "given by the disk of node " + limitingNode);
    String resumption =
        level == Level.FULL
            ? "; writes resume below %d MiB".formatted((long) (quotaBytes * RESUME_SHARE) >> 20)
            : "";
    return figures
        + resumption
        + ". To free space, compact the history ('ordinal journal floor --set last') or"
        + " keep less of it ('ordinal journal retention --mib N'); delete keys"
        + " ('ordinal delete --prefix PREFIX') and then compact; or "
        + (isSet
            ? "raise the quota ('ordinal journal quota --mib N')"
            : "free or enlarge that disk")
        + (isHeld ? HELD : "");
  }
}
