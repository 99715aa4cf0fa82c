package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.validation.Horizon;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A state machine on a store in memory, for the tests of pools. */
final class PoolStore {
  static final long TTL_MILLIS = 1_000;

  private final MemoryStateStore store =
      new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL));
  private StateMachine machine = StateMachine.open(store);

  static Command raise(FeatureLevel level) {
    return new Command.Configure(new SettingsChange.RaiseLevel(level));
  }

  /** Rows sort by their numbers. */
  static Key row(int number) {
    return Key.of("row/" + (20_000 + number));
  }

  static Command each(int from, int until, IntFunction<Operation> operation) {
    return Commands.submit(
        IntStream.range(from, until).mapToObj(operation).toArray(Operation[]::new));
  }

  StateView view() {
    return store;
  }

  void restartIf(boolean restarts) {
    machine = restarts ? StateMachine.open(store) : machine;
  }

  KeyState stateOf(Key key) {
    return Objects.requireNonNull(store.latest(key)).state();
  }

  ResourcePool pool(Key key) {
    return ((KeyState.Pool) stateOf(key)).pool();
  }

  long allocationsOf(Key key) {
    return pool(key).allocations();
  }

  /** The first tick after a grant sets the lease's deadline, and the second reaches it. */
  void tick() {
    apply(new Command.Tick(store.head().clock().mark(), TTL_MILLIS, 0));
  }

  void commit(Command... commands) {
    assertThat(apply(commands)).hasOnlyElementsOfType(Outcome.Committed.class);
  }

  /** As a client gets it. */
  Refusal refusalOf(Command command) {
    Outcome outcome = OutcomeCodec.decode(OutcomeCodec.encode(apply(command).getFirst()));
    assertThat(outcome).isInstanceOf(Outcome.Refused.class);
    return ((GroupOutcome.Rejected) ((Outcome.Refused) outcome).groups().getFirst()).refusal();
  }

  List<Outcome> apply(Command... commands) {
    long slot = store.head().slot().slot() + 1;
    Applied applied = machine.apply(slot, Commands.entryHash(slot), List.of(commands));
    store.write(applied.changes());
    return applied.outcomes();
  }
}
