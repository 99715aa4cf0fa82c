package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the transactions of clients away from the store's own keys, {@link Reserved#ALL}. The
 * leader applies it before a transaction enters the log, so replicas of all versions agree.
 */
public final class StoreKeys {
  private static final Key START = Reserved.ALL.start();
  private static final Key END = Objects.requireNonNull(Reserved.ALL.end());

  private StoreKeys() {}

  /** Whether an operation of {@code transaction} would change one of them. */
  public static boolean areWrittenBy(Transaction transaction) {
    for (Group group : transaction.groups()) {
      for (Alternative alternative : group.alternatives()) {
        for (Operation operation : alternative.operations()) {
          if (TransactionNeeds.written(operation).overlaps(Reserved.ALL)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /**
   * The same transaction, whose range deletions skip the store's keys. An operation that concerns
   * nothing but those keys stays as it is, to be refused.
   */
  public static Transaction skippedIn(Transaction transaction) {
    return new Transaction(
        transaction.origin(),
        transaction.snapshot(),
        transaction.mode(),
        transaction.policy(),
        transaction.groups().stream().map(StoreKeys::skippedIn).toList(),
        transaction.labels());
  }

  private static Group skippedIn(Group group) {
    List<Alternative> alternatives = new ArrayList<>();
    for (Alternative alternative : group.alternatives()) {
      List<Operation> operations =
          alternative.operations().stream().flatMap(each -> parts(each, group).stream()).toList();
      alternatives.add(new Alternative(alternative.guards(), operations));
    }
    return new Group(group.readKeys(), group.readRanges(), group.guards(), alternatives);
  }

  private static List<Operation> parts(Operation operation, Group group) {
    if (!(operation instanceof Operation.DeleteRange(KeyRange range, boolean blind))
        || !range.overlaps(Reserved.ALL)) {
      return List.of(operation);
    }
    // A group that lists the range as read has its conflicts checked there, at its own order ID.
    boolean unchecked =
        blind || group.readRanges().stream().anyMatch(read -> read.range().equals(range));
    List<Operation> parts = new ArrayList<>();
    if (range.start().compareTo(START) < 0) {
      parts.add(new Operation.DeleteRange(new KeyRange(range.start(), START), unchecked));
    }
    if (range.contains(END)) {
      parts.add(new Operation.DeleteRange(new KeyRange(END, range.end()), unchecked));
    }
    return parts.isEmpty() ? List.of(operation) : parts;
  }
}
