package dev.ordinal.journal.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction. An optimistic one has groups: read sets, and the writes to commit if these are
 * unchanged. A conditional one has steps instead, whose conditions choose its writes.
 *
 * @param snapshot null: the transaction is blind as a whole, and must not list reads
 * @param groups evaluated in order; at least one, unless there are steps
 * @param steps of a conditional transaction, which has no snapshot, mode or policy
 */
public record Transaction(
    Origin origin,
    @Nullable Snapshot snapshot,
    Mode mode,
    Policy policy,
    List<Group> groups,
    List<Label> labels,
    List<Step> steps) {
  public Transaction {
    groups = List.copyOf(groups);
    labels = List.copyOf(labels);
    steps = List.copyOf(steps);
    if (steps.isEmpty()) {
      requireOptimistic(origin, snapshot, mode, policy, groups);
    } else if (!groups.isEmpty()
        || snapshot != null
        || mode != Mode.KEYS
        || !(policy instanceof Policy.All)) {
      throw new IllegalArgumentException(
          "a transaction with steps must not have groups, a read_order, a mode or a policy");
    }
  }

  /** An optimistic transaction. */
  public Transaction(
      Origin origin,
      @Nullable Snapshot snapshot,
      Mode mode,
      Policy policy,
      List<Group> groups,
      List<Label> labels) {
    this(origin, snapshot, mode, policy, groups, labels, List.of());
  }

  private static void requireOptimistic(
      Origin origin, @Nullable Snapshot snapshot, Mode mode, Policy policy, List<Group> groups) {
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

  /** A conditional transaction without a session. {@code steps} must not be empty. */
  public static Transaction conditional(List<Step> steps) {
    return new Transaction(Origin.NONE, null, Mode.KEYS, Policy.ALL, List.of(), List.of(), steps);
  }

  public boolean isConditional() {
    return !steps.isEmpty();
  }

  /** The same transaction as part of another session. */
  public Transaction from(Origin other) {
    return new Transaction(other, snapshot, mode, policy, groups, labels, steps);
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

  /** The rows whose values it may write again. It does not hold these values. */
  public List<Key> keptValues() {
    List<Key> kept = new ArrayList<>();
    Step.all(steps).forEach(step -> addIfKept(step, kept));
    for (Group group : groups) {
      for (Alternative alternative : group.alternatives()) {
        alternative.operations().forEach(operation -> addIfKept(operation, kept));
      }
    }
    return kept;
  }

  private static void addIfKept(Step step, List<Key> kept) {
    if (step instanceof Step.Update update && update.value() == null) {
      kept.add(update.key());
    } else if (step instanceof Operation.Extend extension) {
      kept.add(extension.key());
    }
  }

  /** How many pools its demands and changes may write. It holds only their keys. */
  public int namedPools() {
    int pools = 0;
    for (Group group : groups) {
      int most = 0;
      for (Alternative alternative : group.alternatives()) {
        most = Math.max(most, alternative.namedPools());
      }
      pools += most;
    }
    return pools;
  }

  /** Whether it can cost much more than its size: by a range, or by a value that it reads. */
  public boolean canAmplify() {
    if (!isConditional()) {
      return hasOperation(Transaction::readsState);
    }
    return Step.all(steps).stream().anyMatch(Transaction::amplifies);
  }

  /** Whether it deletes or tests a range, which may have any number of keys. */
  public boolean isOpenEnded() {
    return hasOperation(Transaction::deletesMany)
        || (isConditional()
            && conditions().anyMatch(each -> each.scope() instanceof Condition.EveryKey));
  }

  private static boolean deletesMany(Operation operation) {
    return operation instanceof Operation.DeleteRange
        || operation instanceof Operation.DeleteHolders;
  }

  private static boolean readsState(Operation operation) {
    return deletesMany(operation)
        || operation instanceof Operation.Reallocate
        || operation instanceof Operation.Extend;
  }

  private static boolean amplifies(Step step) {
    return switch (step) {
      case Operation operation -> readsState(operation);
      case Step.Update update -> update.value() == null;
      case Step.Branch branch ->
          branch.conditions().stream()
              .anyMatch(each ->
                  each.scope() instanceof Condition.EveryKey
                      || each.operand() instanceof Condition.Content);
    };
  }

  /** The number of its operations, candidates, guards and conditions. */
  int namedKeys() {
    int keys = 0;
    for (Step step : Step.all(steps)) {
      keys += step instanceof Step.Branch branch ? branch.conditions().size() : 1;
    }
    for (Group group : groups) {
      keys += group.guards().size();
      for (Alternative alternative : group.alternatives()) {
        keys += alternative.namedKeys();
      }
    }
    return keys;
  }

  /** How many groups, alternatives, reads, keys and pool labels it has. Each is a few objects. */
  public int parts() {
    int parts = namedKeys();
    for (Group group : groups) {
      parts +=
          1 + group.alternatives().size() + group.readKeys().size() + group.readRanges().size();
      for (int i = 0; i < group.alternatives().size(); i++) {
        parts += group.alternatives().get(i).poolLabels();
      }
    }
    return parts;
  }

  /** The conditions of all its branches. */
  public Stream<Condition> conditions() {
    return Step.all(steps).stream()
        .flatMap(step ->
            step instanceof Step.Branch branch ? branch.conditions().stream() : Stream.empty());
  }

  /** The operations of all its steps. An update counts as {@link Step.Update#asPut}. */
  public Stream<Operation> stepOperations() {
    return Step.all(steps).stream()
        .flatMap(step ->
            switch (step) {
              case Operation operation -> Stream.of(operation);
              case Step.Update update -> Stream.of(update.asPut());
              case Step.Branch _ -> Stream.empty();
            });
  }

  /** Whether any alternative or step has an operation that {@code wanted} accepts. */
  public boolean hasOperation(Predicate<Operation> wanted) {
    if (isConditional()) {
      return stepOperations().anyMatch(wanted);
    }
    for (Group group : groups) {
      for (Alternative alternative : group.alternatives()) {
        if (alternative.hasOperation(wanted)) {
          return true;
        }
      }
    }
    return false;
  }
}
