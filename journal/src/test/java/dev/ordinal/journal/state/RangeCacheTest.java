package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ranges are scanned in storage once, so their tombstones cannot stall applying. */
final class RangeCacheTest {
  private static final int KEYS = 2_000;

  private final CountingScans store =
      new CountingScans(new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL)));
  private final StateMachine machine = StateMachine.open(store);

  /** Counts the test's keys that scans pass, whether they exist or are tombstones. */
  private static final class CountingScans extends OverStore {
    private long passed;

    CountingScans(StateStore inner) {
      super(inner);
    }

    @Override
    public List<Key> existingIn(KeyRange range, int max) {
      List<Key> found = inner.existingIn(range, max);
      KeyRange read =
          found.size() < max ? range : new KeyRange(range.start(), found.getLast().successor());
      passed += ALL.stream().filter(read::contains).count();
      return found;
    }
  }

  private static final List<Key> ALL =
      IntStream.range(0, KEYS).mapToObj(number -> Key.of("k/%04d".formatted(number))).toList();

  @BeforeEach
  void raiseTheLevel() {
    apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3)));
  }

  @Test
  void storedTombstonesArePassedOnceByAllConditionsOfAllSlots() {
    apply(each(KEYS, i -> put(ALL.get(i))));
    apply(each(KEYS, i -> i % 500 == 499 ? put(ALL.get(i)) : delete(ALL.get(i))));

    for (int slot = 0; slot < 3; slot++) {
      assertThat(apply(each(200, i -> allExist(from(KEYS - 1 - 10 * i)))))
          .singleElement()
          .isInstanceOfSatisfying(
              Outcome.Evaluated.class, all -> assertThat(all.path()).containsOnly(true));
      apply(each(1, _ -> put(ALL.get(7))));
    }
    assertThat(store.passed).isLessThanOrEqualTo(KEYS);
  }

  @Test
  void keysThatTheSlotHasDeletedArePassedOnce() {
    apply(each(KEYS, i -> put(ALL.get(i))));
    apply(each(KEYS, i -> delete(ALL.get(i))), each(200, _ -> allExist(from(0))));

    assertThat(store.passed).isEqualTo(KEYS);
  }

  @Test
  void aCacheThatOutgrowsItsBoundStartsAgain() {
    Command look = each(1, _ -> allExist(from(0)));
    apply(look, look);
    assertThat(store.passed).isEqualTo(KEYS);

    apply(each(1_100, i -> put(Key.of("k/x" + i + "x".repeat(4_000)))));
    apply(look);
    assertThat(store.passed).isEqualTo(2 * KEYS);
  }

  @Test
  void aReplicaWithAnEmptyCacheReachesTheSameOutcomes() {
    Random random = new Random(1);
    for (int slot = 0; slot < 300; slot++) {
      List<Command> commands = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        commands.add(each(3, _ -> randomStep(random)));
      }
      Applied cold =
          StateMachine.open(store.inner)
              .apply(machine.head().slot().slot() + 1, Digest.START, commands);

      assertThat(apply(commands.toArray(Command[]::new))).isEqualTo(cold.outcomes());
      assertThat(machine.head()).isEqualTo(cold.changes().head());
    }
  }

  private static Step randomStep(Random random) {
    int first = random.nextInt(200);
    KeyRange range = new KeyRange(ALL.get(first), ALL.get(first + random.nextInt(8)));
    return switch (random.nextInt(6)) {
      case 0 -> new Operation.DeleteRange(range, true);
      case 1 -> delete(range.start());
      case 2 -> allExist(range);
      default -> put(range.start());
    };
  }

  private static KeyRange from(int first) {
    return new KeyRange(ALL.get(first), null);
  }

  private static Step allExist(KeyRange range) {
    Condition written =
        new Condition(
            new Condition.EveryKey(range), Condition.Comparison.GREATER, new Condition.Writes(0));
    return new Step.Branch(List.of(written), List.of(), List.of());
  }

  private static Step put(Key key) {
    return new Operation.Put(key, Value.of(""), true);
  }

  private static Step delete(Key key) {
    return new Operation.Delete(key, true);
  }

  private static Command each(int count, IntFunction<Step> step) {
    return new Command.Submit(
        Transaction.conditional(IntStream.range(0, count).mapToObj(step).toList()));
  }

  private List<Outcome> apply(Command... commands) {
    Applied applied =
        machine.apply(machine.head().slot().slot() + 1, Digest.START, List.of(commands));
    store.write(applied.changes());
    return applied.outcomes();
  }
}
