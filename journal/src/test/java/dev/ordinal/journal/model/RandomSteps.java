package dev.ordinal.journal.model;

import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Trees of steps over the keys of {@link RandomGroups}, with operands that often match. */
final class RandomSteps {
  private static final int DEPTH_MAX = 3;

  private final RandomGenerator random;
  private final RandomGroups parts;

  RandomSteps(RandomGenerator random, RandomGroups parts) {
    this.random = random;
    this.parts = parts;
  }

  List<Step> next(long lastOrder) {
    return steps(1 + random.nextInt(3), 0, lastOrder);
  }

  private List<Step> steps(int count, int depth, long lastOrder) {
    return Stream.generate(() -> step(depth, lastOrder)).limit(count).toList();
  }

  private Step step(int depth, long lastOrder) {
    if (depth < DEPTH_MAX && random.nextInt(2 + depth) == 0) {
      return new Step.Branch(
          Stream.generate(() -> condition(lastOrder)).limit((random.nextInt(6) + 2) / 3).toList(),
          steps(random.nextInt(3), depth + 1, lastOrder),
          steps(random.nextInt(3), depth + 1, lastOrder));
    }
    return switch (random.nextInt(6)) {
      case 0 -> update(parts.likelyValue());
      case 1 -> ifExists(parts.likelyValue());
      case 2, 3 -> new Operation.Put(parts.likelyValue(), parts.value(), true, parts.tenure());
      default -> parts.operation();
    };
  }

  private Step ifExists(Key key) {
    Condition exists =
        new Condition(
            new Condition.OneKey(key), Condition.Comparison.GREATER, new Condition.Writes(0));
    return new Step.Branch(List.of(exists), List.of(update(key)), List.of());
  }

  private Step update(Key key) {
    return new Step.Update(
        key,
        random.nextBoolean() ? null : parts.value(),
        random.nextBoolean() ? null : parts.tenure());
  }

  private Condition condition(long lastOrder) {
    Condition.Scope scope =
        random.nextInt(3) == 0
            ? new Condition.EveryKey(parts.range())
            : new Condition.OneKey(parts.anyKey());
    long order = random.nextInt(3) == 0 ? 0 : lastOrder - random.nextInt(6);
    Condition.Operand operand =
        switch (random.nextInt(5)) {
          case 0 -> new Condition.ModifiedAt(order);
          case 1 -> new Condition.CreatedAt(order);
          case 2 -> new Condition.Writes(random.nextInt(4));
          case 3 -> new Condition.LeaseId(random.nextBoolean() ? 0 : random.nextInt(-2, 7));
          default -> new Condition.Content(parts.value());
        };
    Condition.Comparison[] comparisons = Condition.Comparison.values();
    return new Condition(scope, comparisons[random.nextInt(comparisons.length)], operand);
  }
}
