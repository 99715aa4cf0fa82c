package dev.ordinal.server.quota;

import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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
   * @param forPoolChanges less than for deletes, so that busy schedulers cannot use that up
   * @param isCompacting whether a member's compaction takes the space for deletes at present
   */
  public record Room(long forWrites, long forPoolChanges, long forDeletes, boolean isCompacting) {}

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
                || each instanceof Operation.Extend
                || each instanceof Operation.Reallocate
                || each instanceof Operation.CreateCounter
                || each instanceof Operation.CreatePool
                || each instanceof Operation.LabelPool);
  }

  /**
   * Whether {@code transaction} changes pools or allocations, and adds no key or value. An operator
   * needs that to close a dead machine, and a scheduler to free or move a task. Like a delete, it
   * may also delete keys and change counters.
   *
   * @param present returns the header of a key's current version, or null if it does not exist
   */
  public static boolean isPoolChange(
      Transaction transaction, Function<Key, @Nullable VersionHeader> present) {
    return transaction.hasOperation(each ->
        each.demands() != null
            || each instanceof Operation.ChangePool
            || each instanceof Operation.SetCapacity)
        && !transaction.hasOperation(each -> addsKeyOrValue(each, present));
  }

  private static boolean addsKeyOrValue(
      Operation operation, Function<Key, @Nullable VersionHeader> present) {
    return switch (operation) {
      case Operation.Put put ->
          put.demands() == null
              || lengthens(put.value(), present.apply(put.key()))
              || takesMoreNames(put, KeyRange.EVERYTHING, present);
      case Operation.UpdateValue update -> lengthens(update.value(), present.apply(update.key()));
      case Operation.Reallocate move ->
          takesMoreNames(
              move, Objects.requireNonNullElse(move.replaced(), KeyRange.EVERYTHING), present);
      case Operation.CreateCounter _, Operation.CreatePool _, Operation.LabelPool _ -> true;
      case Operation.Delete _,
          Operation.DeleteRange _,
          Operation.DeleteHolders _,
          Operation.Extend _,
          Operation.ChangePool _,
          Operation.SetCapacity _,
          Operation.Add _,
          Operation.Claim _,
          Operation.SetBounds _ ->
          false;
    };
  }

  private static boolean lengthens(Value value, @Nullable VersionHeader row) {
    return row == null
        || !(row.state() instanceof KeyState.Stored)
        || value.length() > row.valueBytes();
  }

  private static boolean takesMoreNames(
      Operation operation, KeyRange replaced, Function<Key, @Nullable VersionHeader> present) {
    int taken =
        Objects.requireNonNull(operation.demands()).stream()
            .filter(demand -> demand.kind() == Demand.Kind.EXCLUSIVE)
            .mapToInt(Demand::distinct)
            .sum();
    VersionHeader row = taken == 0 ? null : present.apply(operation.key());
    List<Allocation> held = row == null ? List.of() : row.state().allocations();
    long freed =
        held.stream()
            .filter(each -> each.kind() == Allocation.Kind.NAME && replaced.contains(each.pool()))
            .count();
    return taken > freed;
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
