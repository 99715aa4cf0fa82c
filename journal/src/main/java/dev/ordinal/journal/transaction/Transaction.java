package dev.ordinal.journal.transaction;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An optimistic transaction: a read set, and the writes to commit if that is unchanged.
 *
 * @param snapshot null: the transaction is blind as a whole, and must not list reads
 * @param groups evaluated in order, at least one
 */
public record Transaction(
    Origin origin,
    @Nullable Snapshot snapshot,
    Mode mode,
    Policy policy,
    List<Group> groups,
    List<Label> labels) {
  public Transaction {
    groups = List.copyOf(groups);
    labels = List.copyOf(labels);
    if (groups.isEmpty()) {
      throw new IllegalArgumentException("a transaction needs at least one group, was none");
    }
    int required = policy.required(groups.size());
    if (required < 1 || required > groups.size()) {
      throw new IllegalArgumentException(
          "at_least must be from 1 to the number of groups, "
              + groups.size()
              + ", was "
              + required);
    }
    if (snapshot == null) {
      requireBlind(mode, groups);
    }
    if (mode == Mode.AFTER_PREVIOUS && (snapshot != null || !origin.hasSession())) {
      throw new IllegalArgumentException(
          "mode AFTER_PREVIOUS needs a session, and no read_order: " + origin + ", " + snapshot);
    }
  }

  /** An atomic transaction without reads. All {@code operations} must be blind. */
  public static Transaction blind(List<Operation> operations) {
    Group group = Group.of(operations.toArray(Operation[]::new));
    return new Transaction(Origin.NONE, null, Mode.KEYS, Policy.ALL, List.of(group), List.of());
  }

  private static void requireBlind(Mode mode, List<Group> groups) {
    if (mode == Mode.JOURNAL) {
      throw new IllegalArgumentException("mode JOURNAL needs a read_order, was none");
    }
    for (Group group : groups) {
      if (!group.readKeys().isEmpty() || !group.readRanges().isEmpty()) {
        throw new IllegalArgumentException("a transaction with reads needs a read_order, was none");
      }
    }
  }

  /** Whether any alternative of any group has an operation that {@code wanted} accepts. */
  public boolean hasOperation(Predicate<Operation> wanted) {
    return groups.stream()
        .flatMap(group -> group.alternatives().stream())
        .flatMap(alternative -> alternative.operations().stream())
        .anyMatch(wanted);
  }
}
