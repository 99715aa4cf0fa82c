package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.state.StateMachine;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One small transaction can delete far more than a replica has memory. */
@Tag("journal")
class LargeDeletionIT {
  private static final int KEYS = 800;
  private static final int VALUE_BYTES = 200 << 10;

  @Test
  void deletedValuesNeedNotFitIntoTheHeap(@TempDir Path dir) throws Exception {
    Process replica =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + dir,
                "-cp",
                System.getProperty("java.class.path"),
                LargeDeletionIT.class.getName(),
                dir.resolve("state").toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(replica.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(replica.waitFor()).as(said).isZero();
  }

  public static void main(String[] arguments) {
    Path dir = Path.of(arguments[0]);
    RocksStateStore.format(dir, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    StateMemory memory = new StateMemory(96 << 20, 40 << 20, 0, 0, 12 << 20);
    try (RocksStateStore store = RocksStateStore.open(dir, RandomSlots.OWNER, memory)) {
      StateMachine machine = StateMachine.open(store);
      for (int key = 1; key <= KEYS; key++) {
        apply(
            new Operation.Put(Key.of("k" + key), value(key), true, Tenure.FOREVER), machine, store);
      }
      apply(new Operation.DeleteRange(KeyRange.under(Key.of("k")), true), machine, store);
      assertDeletedAndKept(store);
      store.flush();
      assertDeletedAndKept(store);
    }
  }

  private static void apply(Operation operation, StateMachine machine, StateStore store) {
    Command command = new Command.Submit(Transaction.blind(List.of(operation)), 0);
    long slot = store.head().slot().slot() + 1;
    store.write(machine.apply(slot, Digest.START, List.of(command)).changes());
  }

  private static Value value(int key) {
    return Value.wrap(ByteBuffer.allocate(VALUE_BYTES).putInt(key).array());
  }

  private static void assertDeletedAndKept(StateStore store) {
    for (int key = 1; key <= KEYS; key += 7) {
      assertThat(store.get(Key.of("k" + key), KEYS + 1)).isNull();
      assertThat(store.get(Key.of("k" + key), KEYS))
          .isEqualTo(new Version(key, new KeyState.Stored(value(key))));
    }
  }
}
