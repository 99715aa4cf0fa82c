package dev.ordinal.journal.feed;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Row;
import java.util.List;

/** An event for a subscriber. */
public sealed interface FeedEvent {
  /**
   * A part of the state at {@code order}: selected rows, ascending by key. Records after {@code
   * order} follow the last part.
   */
  record State(long order, List<Row> rows, boolean last) implements FeedEvent {
    public State {
      rows = List.copyOf(rows);
    }
  }

  /** The next records with selected effects; effects that are not selected are left out. */
  record Records(List<JournalRecord> records) implements FeedEvent {
    public Records {
      records = List.copyOf(records);
    }
  }

  /**
   * The next records were garbage collected, and the subscription ends. The subscriber must
   * subscribe again, with a snapshot or after {@code floor}.
   */
  record SnapshotRequired(long floor, long lastOrder) implements FeedEvent {}

  /** All selected changes through {@code order} have been delivered. */
  record Progress(long order) implements FeedEvent {}
}
