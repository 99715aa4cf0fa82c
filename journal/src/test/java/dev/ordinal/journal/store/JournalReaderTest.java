package dev.ordinal.journal.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.Journal;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Finds single versions in a record that is split into many rows. */
class JournalReaderTest {
  private final MemoryDatabase database = new MemoryDatabase();
  private final JournalReader reader = new JournalReader(database);
  private List<Effect> effects = List.of();

  @BeforeEach
  void writeALongRecord() {
    MemoryDatabase first = new MemoryDatabase();
    RowStateStore.format(first, RandomSlots.CLUSTER, RandomSlots.INITIAL);
    RowStateStore store = new RowStateStore(first, StateMemory.SMALL);
    Operation[] puts = new Operation[200];
    Arrays.setAll(
        puts, i -> new Operation.Put(Key.of("k" + i), Value.of("v".repeat(400 + i)), true));
    Commands.apply(Journal.openWithoutThreads(store), Commands.submit(puts));
    List<JournalRecord> records = store.recordsAfter(0, 1);
    RowBatch rows = new RowBatch();
    BufferedRecord.put(records.stream().map(BufferedRecord::new).toList(), true, rows);
    database.write(rows);
    effects = records.getFirst().effects();
  }

  @Test
  void findsEachKeyInAnyOrder() {
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i * 7 % effects.size());
      assertThat(reader.written(effect.key(), 1)).isEqualTo(effect.version(1));
    }
  }

  @Test
  void doesNotReadTheWholeRecord() {
    database.write(new RowBatch().delete(StateFamily.JOURNAL, JournalRows.partKey(1, 3)));

    assertThat(reader.written(effects.getLast().key(), 1)).isEqualTo(effects.getLast().version(1));
    assertThat(effects).anyMatch(effect -> reader.written(effect.key(), 1) == null);
  }
}
