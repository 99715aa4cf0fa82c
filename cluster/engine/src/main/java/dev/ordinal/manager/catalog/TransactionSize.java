package dev.ordinal.manager.catalog;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Transaction;
import dev.ordinal.common.Internal;
import java.util.List;

/**
 * What groups use of the limits of a transaction.
 *
 * @param parts an upper bound for each of the numbers of reads, guards, alternatives and operations
 * @param bytes an upper bound for the encoded size
 */
@Internal
public record TransactionSize(int groups, int ranges, int parts, long bytes) {
  public static final TransactionSize ZERO = new TransactionSize(0, 0, 0, 0);

  private static final int GROUPS_MAX = 1_024;

  /** The tags, lengths and numbers of one part. */
  private static final int PART_BYTES = 48;

  /** Leaves space for labels and the session. */
  private static final int BYTES_MAX = Transaction.BYTES_MAX - 4_096;

  public static TransactionSize of(Group group) {
    int ranges = group.readRanges().size();
    int guards = group.guards().size();
    int operations = 0;
    long bytes = bytes(group.guards());
    for (Group.ReadKey read : group.readKeys()) {
      bytes += bytes(read.key());
    }
    for (Group.ReadRange read : group.readRanges()) {
      bytes += bytes(read.range());
    }
    for (Alternative alternative : group.alternatives()) {
      guards += alternative.guards().size();
      operations += Math.max(1, alternative.operations().size());
      bytes += bytes(alternative.guards());
      for (Operation operation : alternative.operations()) {
        bytes += bytes(operation.key());
        switch (operation) {
          case Operation.Put put -> bytes += put.value().size();
          case Operation.Update update -> bytes += update.value().size();
          case Operation.Allocate allocate -> bytes += allocate.value().size();
          case Operation.DeleteRange deletion -> {
            bytes += bytes(deletion.range());
            ranges++;
          }
          default -> {}
        }
      }
    }
    return new TransactionSize(
        1, ranges, Math.max(group.readKeys().size(), Math.max(guards, operations)), bytes);
  }

  private static long bytes(List<Guard> guards) {
    long bytes = 0;
    for (Guard guard : guards) {
      bytes += guard instanceof Guard.OnKey onKey ? bytes(onKey.key()) : PART_BYTES;
      bytes += guard instanceof Guard.ValueEquals equals ? equals.value().size() : 0;
    }
    return bytes;
  }

  private static long bytes(KeyRange range) {
    return bytes(range.start()) + (range.end() == null ? 0 : bytes(range.end()));
  }

  private static long bytes(Key key) {
    return (long) PART_BYTES + key.toBytes().length;
  }

  public TransactionSize plus(TransactionSize other) {
    return new TransactionSize(
        groups + other.groups, ranges + other.ranges, parts + other.parts, bytes + other.bytes);
  }

  public boolean isAllowed() {
    return groups <= GROUPS_MAX
        && ranges <= Transaction.RANGES_MAX
        && parts <= Transaction.OPERATIONS_MAX
        && bytes <= BYTES_MAX;
  }
}
