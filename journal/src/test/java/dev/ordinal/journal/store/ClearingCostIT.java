package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.state.Applied;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prints the time to apply the clearing of one machine, in a small and a large cluster in turn. */
@Tag("speed")
class ClearingCostIT {
  private static final int TASKS_PER_MACHINE = 40;
  private static final int ROUNDS = 250;

  @Test
  void aMachineIsClearedAmongFewAndManyAllocations(@TempDir Path dir) {
    try (Cluster small = new Cluster(dir.resolve("small"), 10_000);
        Cluster large = new Cluster(dir.resolve("large"), 1_000_000)) {
      for (int round = 0; round < ROUNDS; round++) {
        small.clear(round);
        large.clear(round);
      }
      System.out.printf(
          "median microseconds: %d among 10,000 allocations, %d among a million%n",
          small.medianMicros(), large.medianMicros());
    }
  }

  /** The keys of one machine's tasks are scattered, and all of them are flushed to files. */
  private static final class Cluster implements AutoCloseable {
    private static final int BATCH = 250;

    private final RocksStateStore store;
    private final StateMachine state;
    private final int machines;
    private final long[] nanos = new long[ROUNDS];

    Cluster(Path dir, int tasks) {
      RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
      store = RocksStateStore.open(dir, RandomSlots.OWNER, StateMemory.of(360 << 20, 1_040 << 20));
      state = StateMachine.open(store);
      machines = tasks / TASKS_PER_MACHINE;
      assertThat(store.loadIndex()).isFalse();
      apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.NEWEST)));
      store.save();
      boolean _ = store.collect(0);
      commitAll(machines, each -> new Operation.CreatePool(pool(each), Amounts.of("cpu=64"), true));
      commitAll(tasks, this::placement);
      store.checkpoint();
      long _ = store.flush();
    }

    private static Key pool(int machine) {
      return Key.of("node/" + machine);
    }

    private Operation placement(int task) {
      Demand demand = new Demand(Amounts.of("cpu=1"), List.of(pool(task % machines)));
      Value value = Value.wrap(new byte[16]);
      return new Operation.Put(
          Key.of("task/" + task), value, true, Tenure.FOREVER, List.of(demand));
    }

    private void commitAll(int count, IntFunction<Operation> operation) {
      for (int from = 0; from < count; from += BATCH) {
        commit(IntStream.range(from, from + BATCH).mapToObj(operation).toArray(Operation[]::new));
      }
    }

    void clear(int round) {
      Key dead = pool(round * (machines / ROUNDS));
      KeyRange tasks = KeyRange.under(Key.of("task/"));
      long began = System.nanoTime();
      commit(new Operation.DeleteHolders(dead, tasks), new Operation.Delete(dead, true));
      nanos[round] = System.nanoTime() - began;
    }

    private void commit(Operation... operations) {
      assertThat(apply(Commands.submit(operations))).isInstanceOf(Outcome.Committed.class);
    }

    private Outcome apply(Command command) {
      Applied applied = state.apply(store.head().slot().slot() + 1, Digest.START, List.of(command));
      store.write(applied.changes());
      return applied.outcomes().getFirst();
    }

    long medianMicros() {
      Arrays.sort(nanos);
      return nanos[ROUNDS / 2] / 1_000;
    }

    @Override
    public void close() {
      store.close();
    }
  }
}
