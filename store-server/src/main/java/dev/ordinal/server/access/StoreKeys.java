package dev.ordinal.server.access;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Step;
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
    if (transaction.isConditional()) {
      return transaction.hasOperation(StoreKeys::areWrittenBy);
    }
    for (Group group : transaction.groups()) {
      for (Alternative alternative : group.alternatives()) {
        for (Operation operation : alternative.operations()) {
          if (areWrittenBy(operation)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean areWrittenBy(Operation operation) {
    return operation instanceof Operation.DeleteRange deletion
        ? deletion.range().overlaps(Reserved.ALL)
        : Reserved.ALL.contains(operation.key()) || hasOne(operation.exclusiveNames());
  }

  private static boolean hasOne(List<Key> names) {
    return !names.isEmpty() && names.stream().anyMatch(Reserved.ALL::contains);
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
        transaction.labels(),
        skippedIn(transaction.steps()));
  }

  private static List<Step> skippedIn(List<Step> steps) {
    List<Step> skipping = new ArrayList<>();
    for (Step step : steps) {
      switch (step) {
        case Operation operation -> skipping.addAll(parts(operation, List.of()));
        case Step.Update update -> skipping.add(update);
        case Step.Branch(var conditions, var then, var otherwise) ->
            skipping.add(new Step.Branch(conditions, skippedIn(then), skippedIn(otherwise)));
      }
    }
    return skipping;
  }

  private static Group skippedIn(Group group) {
    List<Alternative> alternatives = new ArrayList<>();
    for (Alternative alternative : group.alternatives()) {
      List<Operation> operations =
          alternative.operations().stream()
              .flatMap(each -> parts(each, group.readRanges()).stream())
              .toList();
      alternatives.add(new Alternative(alternative.guards(), operations));
    }
    return new Group(group.readKeys(), group.readRanges(), group.guards(), alternatives);
  }

  private static List<Operation> parts(Operation operation, List<ReadRange> reads) {
    if (!(operation instanceof Operation.DeleteRange(KeyRange range, boolean blind))
        || !range.overlaps(Reserved.ALL)) {
      return List.of(operation);
    }
    // A group that lists the range as read has its conflicts checked there, at its own order ID.
    boolean unchecked = blind || reads.stream().anyMatch(read -> read.range().equals(range));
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
