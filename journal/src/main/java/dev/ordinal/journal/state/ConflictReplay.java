package dev.ordinal.journal.state;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.validation.ConflictIndex;
import java.util.List;

/** Rebuilds the conflict index from the records after the horizon. */
final class ConflictReplay {
  private static final int PAGE_RECORDS = 1024;

  private ConflictReplay() {}

  static ConflictIndex rebuild(StateView stored) {
    Head head = stored.head();
    ConflictIndex index = new ConflictIndex(head.horizon(), head.order().session());
    while (index.lastOrder() < head.order().order()) {
      List<JournalRecord> page = stored.recordsAfter(index.lastOrder(), PAGE_RECORDS);
      if (page.isEmpty()) {
        throw new IllegalStateException(
            "the journal ends at order ID %d, but its head is at %d"
                .formatted(index.lastOrder(), head.order().order()));
      }
      for (JournalRecord record : page) {
        index.committed(record.order(), record.origin().session(), record.effects());
      }
    }
    return index;
  }
}
