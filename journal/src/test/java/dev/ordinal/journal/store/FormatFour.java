package dev.ordinal.journal.store;

import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.codec.RecordEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Changes;
import dev.ordinal.journal.state.LeaseChange;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.state.SessionChange;
import dev.ordinal.journal.state.SessionHeader;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import org.rocksdb.RocksDBException;

/** Writes a state as the released program does: a row for each version, deletions included. */
final class FormatFour implements AutoCloseable {
  private final StateDatabase database;

  FormatFour(Path dir) throws RocksDBException {
    database = RocksDatabase.open(dir, StateMemory.SMALL);
    byte[] owner = MetaBytes.encode(RandomSlots.OWNER, FeatureLevel.V0_1);
    database.write(
        new RowBatch()
            .put(StateFamily.META, MetaBytes.OWNER_ROW, ByteBuffer.wrap(owner).putInt(0, 4).array())
            .delete(StateFamily.META, MetaBytes.GENERATIONS_ROW));
  }

  void write(Changes changes) {
    RowBatch rows = new RowBatch();
    for (JournalRecord each : changes.records()) {
      rows.put(
          StateFamily.JOURNAL,
          JournalRows.key(each.order()),
          RecordEncoder.stored(each).toByteArray());
      for (Effect effect : each.effects()) {
        supersede(effect.key());
        byte[] newest = StateBytes.inline(new Version(each.order(), effect.state()));
        database.write(new RowBatch().put(StateFamily.NEWEST, effect.key().bytes(), newest));
      }
    }
    changes.sessions().forEach(change -> put(change, rows));
    changes.leases().forEach(change -> put(change, rows));
    byte[] head = MetaBytes.encode(changes.head());
    rows.put(StateFamily.META, MetaBytes.HEAD_ROW, Arrays.copyOf(head, head.length - 1));
    database.write(rows);
  }

  private void supersede(Key key) {
    byte[] row = database.get(StateFamily.NEWEST, key.bytes());
    if (row != null) {
      Version prior = StateBytes.version(row);
      byte[] state = Arrays.copyOfRange(row, Long.BYTES, row.length);
      database.write(
          new RowBatch().put(StateFamily.HISTORY, HistoryKey.of(key, prior.order()), state));
    }
  }

  private static void put(LeaseChange change, RowBatch rows) {
    switch (change) {
      case LeaseChange.Saved(LeaseHeader header) ->
          rows.put(StateFamily.LEASE, LeaseBytes.headerRow(header.id()), LeaseBytes.encode(header));
      case LeaseChange.Attached(long lease, Key key) ->
          rows.put(StateFamily.LEASE, LeaseBytes.keyRow(lease, key), LeaseBytes.ATTACHED);
      case LeaseChange.Claimed(long lease, Key counter, long amount) ->
          rows.put(StateFamily.LEASE, LeaseBytes.keyRow(lease, counter), LeaseBytes.encode(amount));
      case LeaseChange.Detached(long lease, Key key) ->
          rows.delete(StateFamily.LEASE, LeaseBytes.keyRow(lease, key));
      case LeaseChange.Removed(long lease) ->
          rows.delete(StateFamily.LEASE, LeaseBytes.headerRow(lease));
    }
  }

  private static void put(SessionChange change, RowBatch rows) {
    switch (change) {
      case SessionChange.Saved(SessionHeader header) ->
          rows.put(
              StateFamily.SESSION,
              SessionBytes.headerRow(header.id()),
              SessionBytes.encode(header));
      case SessionChange.Recorded(long session, long sequence, Outcome outcome) ->
          rows.put(
              StateFamily.SESSION,
              SessionBytes.outcomeRow(session, sequence),
              OutcomeCodec.encode(outcome));
      case SessionChange.Forgotten(long session, long sequence) ->
          rows.deleteOnce(StateFamily.SESSION, SessionBytes.outcomeRow(session, sequence));
      case SessionChange.Removed(long session) ->
          rows.delete(StateFamily.SESSION, SessionBytes.headerRow(session));
    }
  }

  @Override
  public void close() {
    database.flush();
    database.close();
  }
}
