package dev.ordinal.server.rpc.backup;

import dev.ordinal.journal.codec.BackupCodec;
import dev.ordinal.journal.codec.RecordCodec;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LatestInterlude;
import dev.ordinal.proto.backup.v1.Change;
import dev.ordinal.proto.backup.v1.ChangeBatch;
import dev.ordinal.proto.backup.v1.ChangeList;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.error.Errors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LongSummaryStatistics;

/** Produces the batches of changes for one follower. It reads the journal, so it may block. */
final class ChangeStream {
  private static final int BATCH_BYTES = 1 << 20;
  private static final int RECORDS_READ = 1024;
  private static final long NO_SLOT = -1;

  private final DataFolder folder;
  private final FeatureLevel known;

  /** Records that were read and did not fit into the last batch. */
  private final Deque<JournalRecord> ahead = new ArrayDeque<>();

  /** The order ID of the last record that was sent. */
  private long cursor;

  /** The slot through which the interlude after {@link #cursor} was sent. */
  private long sentSlot = NO_SLOT;

  ChangeStream(DataFolder folder, long afterOrder, FeatureLevel known) {
    this.folder = folder;
    this.known = known;
    this.cursor = afterOrder;
  }

  /** The next changes; perhaps none. */
  ChangeBatch.Builder next() {
    Head head = folder.journal().head();
    long last = head.order().order();
    if (cursor < 0 || cursor > last) {
      throw Errors.beyondHead(cursor, head);
    }
    if (cursor < head.retention().floor()) {
      throw new NotRetained(cursor, head.retention().floor(), last);
    }
    ChangeBatch.Builder batch =
        ChangeBatch.newBuilder().setHistory(head.history()).setAfterOrder(cursor);
    ChangeList.Builder list = ChangeList.newBuilder();
    LongSummaryStatistics times = new LongSummaryStatistics();
    long bytes = 0;
    while (cursor < last && bytes < BATCH_BYTES) {
      JournalRecord record = nextRecord();
      bytes += add(record, list, head);
      if (record.origin().stamp().timeMillis() != 0) {
        times.accept(record.origin().stamp().timeMillis());
      }
    }
    if (cursor == last) {
      addLatestInterlude(list);
    }
    if (times.getCount() > 0) {
      batch.setEarliestMillis(times.getMin()).setLatestMillis(times.getMax());
    }
    return batch.setLastOrder(cursor).setCurrentOrder(last).setChanges(list.build().toByteString());
  }

  private JournalRecord nextRecord() {
    if (ahead.isEmpty()) {
      ahead.addAll(folder.state().recordsAfter(cursor, RECORDS_READ));
    }
    return ahead.remove();
  }

  /** Returns the bytes that it added. */
  private int add(JournalRecord record, ChangeList.Builder list, Head head) {
    SideEffects side = record.side();
    if (side == null) {
      throw Errors.notRetained(
          "an older version wrote order ID %d here, without its changes of leases: take a new base"
              .formatted(record.order()),
          Errors.retained(record.order(), head.order().order(), head.history()));
    }
    int bytes = add(side.before(), record.origin().slot(), list);
    Change change =
        BackupCodec.toMessage(side.leases(), side.ties())
            .setOrder(record.order())
            .setRecord(RecordCodec.toMessage(record))
            .build();
    list.addChanges(change);
    cursor = record.order();
    sentSlot = NO_SLOT;
    return bytes + change.getSerializedSize();
  }

  private int add(Interlude interlude, long slot, ChangeList.Builder list) {
    if (interlude.isEmpty()) {
      return 0;
    }
    Interlude.Settings settings = interlude.settings();
    Interlude shown =
        settings == null
            ? interlude
            : new Interlude(
                interlude.leases(), interlude.listsAllLeases(), settings.shownAt(known));
    Change change = BackupCodec.toMessage(shown).setOrder(cursor).setSlot(slot).build();
    list.addChanges(change);
    return change.getSerializedSize();
  }

  /** If a record has been committed meanwhile, it will bring the interlude with it. */
  private void addLatestInterlude(ChangeList.Builder list) {
    LatestInterlude latest = folder.journal().interludeAfter(sentSlot);
    if (latest.order() == cursor) {
      int _ = add(latest.changes(), latest.slot(), list);
      sentSlot = latest.slot();
    }
  }
}
